package dev.anvil.cli.admin;

import dev.anvil.admin.v1.CancelTaskRequest;
import dev.anvil.admin.v1.CountTasksRequest;
import dev.anvil.admin.v1.GetTaskRequest;
import dev.anvil.admin.v1.ListTasksRequest;
import dev.anvil.admin.v1.RetryTaskRequest;
import dev.anvil.admin.v1.Task;
import dev.anvil.cli.output.Table;
import dev.anvil.client.Listings;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.task.TaskState;
import dev.anvil.model.task.TaskType;
import dev.anvil.status.EnumWords;
import dev.anvil.status.TaskMessages;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for background tasks. */
@Command(name = "tasks", description = "Manage background tasks.")
final class TaskCommands {
    private static final String TASK_ID = "The task id from `anvil admin tasks list`.";

    @Command(name = "list", description = "List background tasks, oldest first.")
    int list(
            @Mixin AdminCommandMixin admin,
            @Option(
                            names = "--state",
                            paramLabel = "STATE",
                            description = "List only tasks in this state: ${COMPLETION-CANDIDATES}.")
                    @Nullable
                    TaskState state,
            @Option(
                            names = "--type",
                            paramLabel = "TYPE",
                            description = "List only tasks of this type: ${COMPLETION-CANDIDATES}.")
                    @Nullable
                    TaskType type,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "100",
                            description = "The maximum number of tasks (default: ${DEFAULT-VALUE}).")
                    int limit) {
        var filter = ListTasksRequest.newBuilder().setLimit(limit);
        if (state != null) {
            filter.setState(EnumWords.parse(dev.anvil.admin.v1.TaskState.class, state.toString())
                    .orElseThrow());
        }
        if (type != null) {
            filter.setTypeValue(type.number());
        }
        return admin.run(server -> Listings.tasks(server, filter.build()), tasks -> {
            Table table = new Table("ID", "TYPE", "PRIORITY", "STATE", "ATTEMPTS", "DUE", "SUBJECT", "LAST ERROR");
            tasks.forEach(task -> table.row(
                    task.getTaskId(),
                    TaskMessages.typeOf(task),
                    TaskMessages.typeOf(task).priority(),
                    EnumWords.of(task.getState()),
                    task.getAttempts(),
                    Instant.ofEpochMilli(task.getDueMillis()),
                    task.getSubject(),
                    task.getLastError()));
            return tasks.isEmpty() ? "no tasks" : table.render();
        });
    }

    @Command(name = "show", description = "Show a task and its last error.")
    int show(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "TASK_ID", description = TASK_ID) long taskId) {
        return admin.run(
                server -> server.tasks()
                        .getTask(GetTaskRequest.newBuilder().setTaskId(taskId).build()),
                TaskCommands::text);
    }

    private static String text(Task task) {
        return "task        " + task.getTaskId()
                + "\ntype        " + TaskMessages.typeOf(task)
                + "\npriority    " + TaskMessages.typeOf(task).priority()
                + "\nstate       " + EnumWords.of(task.getState())
                + "\nregion      " + task.getRegion()
                + "\nsubject     " + task.getSubject()
                + "\nattempts    " + task.getAttempts()
                + "\ndue         " + HumanReadableText.localTime(Instant.ofEpochMilli(task.getDueMillis()))
                + "\ncreated     " + HumanReadableText.localTime(Instant.ofEpochMilli(task.getCreatedMillis()))
                + "\nlast error  " + (task.getLastError().isEmpty() ? "none" : task.getLastError());
    }

    @Command(name = "count", description = "Count background tasks by type and state.")
    int count(@Mixin AdminCommandMixin admin) {
        return admin.run(server -> server.tasks().countTasks(CountTasksRequest.getDefaultInstance()), counts -> {
            Table table = new Table("TYPE", "STATE", "COUNT");
            counts.getCountsList()
                    .forEach(count ->
                            table.row(EnumWords.of(count.getType()), EnumWords.of(count.getState()), count.getCount()));
            return table.row("outbox", "not queued yet", counts.getOutbox()).render();
        });
    }

    @Command(name = "retry", description = "Run a failed task again.")
    int retry(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "TASK_ID", description = TASK_ID) long taskId) {
        return admin.run(
                server -> server.tasks()
                        .retryTask(
                                RetryTaskRequest.newBuilder().setTaskId(taskId).build()),
                task -> "task " + task.getTaskId() + " is " + EnumWords.of(task.getState()));
    }

    @Command(
            name = "cancel",
            description = "Delete a task that is not running. Its work is not done unless a sweep finds it again.")
    int cancel(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "TASK_ID", description = TASK_ID) long taskId) {
        return admin.run(
                server -> server.tasks()
                        .cancelTask(
                                CancelTaskRequest.newBuilder().setTaskId(taskId).build()),
                task -> "task " + task.getTaskId() + " (" + TaskMessages.typeOf(task) + " of " + task.getSubject()
                        + ") deleted");
    }
}
