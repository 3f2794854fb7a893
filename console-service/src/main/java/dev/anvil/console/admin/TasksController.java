package dev.anvil.console.admin;

import dev.anvil.admin.v1.CancelTaskRequest;
import dev.anvil.admin.v1.CountTasksRequest;
import dev.anvil.admin.v1.GetSweepStateRequest;
import dev.anvil.admin.v1.ListTasksRequest;
import dev.anvil.admin.v1.ResumeSweepRequest;
import dev.anvil.admin.v1.RetryTaskRequest;
import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.status.EnumWords;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Background tasks, and those that failed. */
@Controller
final class TasksController {
    private static final int MAX_SHOWN = 200;
    private static final List<String> STATES = List.of("dead-letter", "running", "pending");

    private final GatewayClient gateway;

    TasksController(GatewayClient gateway) {
        this.gateway = gateway;
    }

    @GetMapping("/admin/tasks")
    String tasks(
            @RequestParam(defaultValue = "") String state,
            @RequestParam(defaultValue = "") String type,
            ConsoleSession session,
            Model model) {
        AdminClient server = gateway.administration(session);
        model.addAttribute("counts", server.tasks().countTasks(CountTasksRequest.getDefaultInstance()));
        model.addAttribute("sweep", server.tasks().getSweepState(GetSweepStateRequest.getDefaultInstance()));
        model.addAttribute("tasks", Listings.tasks(server, filter(state, type)));
        model.addAttribute("words", new TaskWords());
        model.addAttribute("shown", MAX_SHOWN);
        model.addAttribute("state", state);
        model.addAttribute("type", type);
        model.addAttribute("states", STATES);
        model.addAttribute("types", TaskWords.TYPES);
        return "admin/tasks";
    }

    /** An empty word selects all states or types. */
    private static ListTasksRequest filter(String state, String type) {
        if (!(state.isEmpty() || STATES.contains(state)) || !(type.isEmpty() || TaskWords.TYPES.contains(type))) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST, "Unknown filter", "Choose a state and a type from the lists.");
        }
        var filter = ListTasksRequest.newBuilder().setLimit(MAX_SHOWN);
        EnumWords.parse(TaskState.class, state).ifPresent(filter::setState);
        EnumWords.parse(TaskType.class, type).ifPresent(filter::setType);
        return filter.build();
    }

    @PostMapping("/admin/tasks/{task}")
    String change(
            @PathVariable long task,
            @RequestParam String action,
            ConsoleSession session,
            HttpServletResponse response) {
        AdminClient server = gateway.administration(session);
        if (action.equals("cancel")) {
            var _ = server.tasks()
                    .cancelTask(CancelTaskRequest.newBuilder().setTaskId(task).build());
            FlashMessage.success(response, "Deleted task " + task);
        } else {
            var _ = server.tasks()
                    .retryTask(RetryTaskRequest.newBuilder().setTaskId(task).build());
            FlashMessage.success(response, "Task " + task + " runs again");
        }
        return "redirect:/admin/tasks";
    }

    /** Retries the failed tasks that the page shows. */
    @PostMapping("/admin/tasks")
    String retryAll(
            @RequestParam(defaultValue = "") String type, ConsoleSession session, HttpServletResponse response) {
        AdminClient server = gateway.administration(session);
        List<Task> failed = Listings.tasks(server, filter("dead-letter", type));
        for (Task task : failed) {
            var _ = server.tasks()
                    .retryTask(RetryTaskRequest.newBuilder()
                            .setTaskId(task.getTaskId())
                            .build());
        }
        FlashMessage.success(response, failed.size() == 1 ? "1 task runs again" : failed.size() + " tasks run again");
        return "redirect:/admin/tasks";
    }

    @PostMapping("/admin/tasks/sweep")
    String resumeSweep(ConsoleSession session, HttpServletResponse response) {
        var _ = gateway.administration(session).tasks().resumeSweep(ResumeSweepRequest.getDefaultInstance());
        FlashMessage.success(response, "Deletion of unused data was resumed");
        return "redirect:/admin/tasks";
    }
}
