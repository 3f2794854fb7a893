package dev.anvil.console.admin;

import dev.anvil.client.ReplicationInfo;
import dev.anvil.console.page.Notice;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.URISyntaxException;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The replication of buckets to other stores. */
@Controller
final class ReplicationsController {
    private final SignedInGatewayClient client;

    ReplicationsController(SignedInGatewayClient client) {
        this.client = client;
    }

    @GetMapping("/admin/replications")
    String replications(ConsoleSession session, Model model) {
        model.addAttribute("replications", client.administration(session).replications());
        return "admin/replications";
    }

    @PostMapping("/admin/replications")
    String create(
            @RequestParam String bucket,
            @RequestParam String to,
            @RequestParam String region,
            @RequestParam String accessKey,
            @RequestParam String secretKey,
            ConsoleSession session,
            HttpServletResponse response) {
        ReplicationInfo created = client.administration(session)
                .putReplication(
                        bucket.strip(), address(to.strip()), region.strip(), accessKey.strip(), secretKey, false);
        Notice.success(response, "Bucket " + created.bucket() + " is replicated to " + created.target());
        return "redirect:/admin/replications";
    }

    private static URI address(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException _) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST, "Invalid address", "Enter a URL such as https://s3.example.com.");
        }
    }

    @PostMapping("/admin/replications/{bucket}/delete")
    String delete(@PathVariable String bucket, ConsoleSession session, HttpServletResponse response) {
        client.administration(session).deleteReplication(bucket);
        Notice.success(response, "Bucket " + bucket + " is no longer replicated");
        return "redirect:/admin/replications";
    }
}
