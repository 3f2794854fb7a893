package dev.anvil.cli.admin;

import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.TaskInfo;
import dev.anvil.model.task.TaskState;
import dev.anvil.model.task.TaskType;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for background tasks. */
@Command(name = "tasks", aliases = "task", description = "Manage background tasks.", mixinStandardHelpOptions = true)
final class TaskCommands {
    private static final String TASK_ID = "The task id from `anvil admin tasks list`.";

    @Command(name = "list", description = "List background tasks, oldest first.", mixinStandardHelpOptions = true)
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
        return admin.run(server -> server.tasks(name(state), name(type), limit), tasks -> {
            Table table = new Table("ID", "TYPE", "PRIORITY", "STATE", "ATTEMPTS", "DUE", "SUBJECT", "LAST ERROR");
            tasks.forEach(task -> table.row(
                    task.taskId(),
                    task.type(),
                    task.priority(),
                    task.state(),
                    task.attempts(),
                    task.due(),
                    task.subject(),
                    task.lastError()));
            return tasks.isEmpty() ? "no tasks" : table.render();
        });
    }

    private static Optional<String> name(@Nullable Enum<?> option) {
        return Optional.ofNullable(option).map(Enum::toString);
    }

    @Command(name = "show", description = "Show a task and its last error.", mixinStandardHelpOptions = true)
    int show(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "TASK_ID", description = TASK_ID) long taskId) {
        return admin.run(server -> server.task(taskId), TaskCommands::text);
    }

    private static String text(TaskInfo task) {
        return "task        " + task.taskId()
                + "\ntype        " + task.type()
                + "\npriority    " + task.priority()
                + "\nstate       " + task.state()
                + "\nregion      " + task.region()
                + "\nsubject     " + task.subject()
                + "\nattempts    " + task.attempts()
                + "\ndue         " + task.due()
                + "\ncreated     " + task.created()
                + "\nlast error  " + (task.lastError().isEmpty() ? "none" : task.lastError());
    }

    @Command(name = "count", description = "Count background tasks by type and state.", mixinStandardHelpOptions = true)
    int count(@Mixin AdminCommandMixin admin) {
        return admin.run(AdminServiceClient::countTasks, counts -> {
            Table table = new Table("TYPE", "STATE", "COUNT");
            counts.counts().forEach(count -> table.row(count.type(), count.state(), count.count()));
            return table.row("outbox", "not queued yet", counts.outbox()).render();
        });
    }

    @Command(name = "retry", description = "Run a failed task again.", mixinStandardHelpOptions = true)
    int retry(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "TASK_ID", description = TASK_ID) long taskId) {
        return admin.run(server -> server.retryTask(taskId), task -> "task " + task.taskId() + " is " + task.state());
    }

    @Command(
            name = "cancel",
            description = "Delete a task that is not running. Its work is not done unless a sweep finds it again.",
            mixinStandardHelpOptions = true)
    int cancel(@Mixin AdminCommandMixin admin, @Parameters(paramLabel = "TASK_ID", description = TASK_ID) long taskId) {
        return admin.run(
                server -> server.cancelTask(taskId),
                task -> "task " + task.taskId() + " (" + task.type() + " of " + task.subject() + ") deleted");
    }
}
