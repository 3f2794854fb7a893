package dev.anvil.console.admin;

import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.TaskInfo;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;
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

    private final SignedInGatewayClient client;

    TasksController(SignedInGatewayClient client) {
        this.client = client;
    }

    @GetMapping("/admin/tasks")
    String tasks(
            @RequestParam(defaultValue = "") String state,
            @RequestParam(defaultValue = "") String type,
            ConsoleSession session,
            Model model) {
        if (!(state.isEmpty() || STATES.contains(state))
                || !(type.isEmpty() || TaskInfo.types().contains(type))) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST, "Unknown filter", "Choose a state and a type from the lists.");
        }
        AdminServiceClient server = client.administration(session);
        model.addAttribute("counts", server.countTasks());
        model.addAttribute("sweep", server.sweepState());
        model.addAttribute("tasks", server.tasks(optional(state), optional(type), MAX_SHOWN));
        model.addAttribute("words", new TaskWords());
        model.addAttribute("shown", MAX_SHOWN);
        model.addAttribute("state", state);
        model.addAttribute("type", type);
        model.addAttribute("states", STATES);
        model.addAttribute("types", TaskInfo.types());
        return "admin/tasks";
    }

    private static Optional<String> optional(String filter) {
        return filter.isEmpty() ? Optional.empty() : Optional.of(filter);
    }

    @PostMapping("/admin/tasks/{task}")
    String change(
            @PathVariable long task,
            @RequestParam String action,
            ConsoleSession session,
            HttpServletResponse response) {
        AdminServiceClient server = client.administration(session);
        if (action.equals("cancel")) {
            TaskInfo _ = server.cancelTask(task);
            FlashMessage.success(response, "Deleted task " + task);
        } else {
            TaskInfo _ = server.retryTask(task);
            FlashMessage.success(response, "Task " + task + " runs again");
        }
        return "redirect:/admin/tasks";
    }

    /** Retries the failed tasks that the page shows. */
    @PostMapping("/admin/tasks")
    String retryAll(
            @RequestParam(defaultValue = "") String type, ConsoleSession session, HttpServletResponse response) {
        AdminServiceClient server = client.administration(session);
        List<TaskInfo> failed = server.tasks(Optional.of("dead-letter"), optional(type), MAX_SHOWN);
        for (TaskInfo task : failed) {
            TaskInfo _ = server.retryTask(task.taskId());
        }
        FlashMessage.success(response, failed.size() == 1 ? "1 task runs again" : failed.size() + " tasks run again");
        return "redirect:/admin/tasks";
    }

    @PostMapping("/admin/tasks/sweep")
    String resumeSweep(ConsoleSession session, HttpServletResponse response) {
        var _ = client.administration(session).resumeSweep("");
        FlashMessage.success(response, "Deletion of unused data was resumed");
        return "redirect:/admin/tasks";
    }
}
