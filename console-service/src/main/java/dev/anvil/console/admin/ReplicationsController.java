package dev.anvil.console.admin;

import dev.anvil.admin.v1.DeleteReplicationRequest;
import dev.anvil.admin.v1.DeleteReplicationTargetRequest;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.api.v1.Bucket;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.client.Replications;
import dev.anvil.console.bucket.SettingsOverview;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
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
    private static final int MAX_SUGGESTIONS = 200;

    private final GatewayClient gateway;
    private final SettingsOverview overview;

    ReplicationsController(GatewayClient gateway, SettingsOverview overview) {
        this.gateway = gateway;
        this.overview = overview;
    }

    @GetMapping("/admin/replications")
    String replications(ConsoleSession session, Model model) {
        model.addAttribute("replications", Listings.replications(gateway.administration(session)));
        model.addAttribute("targets", Listings.replicationTargets(gateway.administration(session)));
        // Buckets of other tenants can be typed.
        model.addAttribute(
                "buckets",
                EmptyIfAccessDenied.get(() -> Listings.ownBuckets(gateway.buckets(session), "")
                                .toList())
                        .orElse(List.of())
                        .stream()
                        .map(Bucket::getName)
                        .limit(MAX_SUGGESTIONS)
                        .toList());
        return "admin/replications";
    }

    /** The same for one bucket, among its settings. */
    @GetMapping("/buckets/{bucket}/settings/replication")
    String ofBucket(@PathVariable String bucket, ConsoleSession session, Model model) {
        model.addAttribute("replications", overview.replicationsOf(bucket, session));
        overview.add(bucket, session, model);
        return "admin/bucket-replication";
    }

    /** @param inSettings whether the form is that among the settings of the bucket */
    @PostMapping("/admin/replications")
    String create(
            @RequestParam String bucket,
            @RequestParam String to,
            @RequestParam String region,
            @RequestParam String accessKey,
            @RequestParam String secretKey,
            @RequestParam(defaultValue = "") String prefixes,
            @RequestParam(defaultValue = "false") boolean inSettings,
            ConsoleSession session,
            HttpServletResponse response) {
        Replication created = gateway.administration(session)
                .replication()
                .putReplication(PutReplicationRequest.newBuilder()
                        .setBucket(bucket.strip())
                        .setTarget(Replications.target(
                                bucket.strip(), address(to.strip()), region.strip(), accessKey.strip(), secretKey))
                        .addAllPrefixes(
                                prefixes.lines().filter(line -> !line.isBlank()).toList())
                        .build());
        FlashMessage.success(
                response,
                "Bucket " + created.getBucket() + " is replicated to " + Replications.url(created.getTarget()));
        return page(created.getBucket(), inSettings);
    }

    private static String page(String bucket, boolean inSettings) {
        return inSettings ? "redirect:/buckets/" + bucket + "/settings/replication" : "redirect:/admin/replications";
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
    String delete(
            @PathVariable String bucket,
            @RequestParam String to,
            @RequestParam(defaultValue = "false") boolean inSettings,
            ConsoleSession session,
            HttpServletResponse response) {
        var _ = gateway.administration(session)
                .replication()
                .deleteReplication(DeleteReplicationRequest.newBuilder()
                        .setBucket(bucket)
                        .setTarget(to)
                        .build());
        FlashMessage.success(response, "Bucket " + bucket + " is no longer replicated to " + to);
        return page(bucket, inSettings);
    }

    @PostMapping("/admin/replication-targets")
    String createTarget(
            @RequestParam String tenant,
            @RequestParam String name,
            @RequestParam String to,
            @RequestParam String region,
            @RequestParam String accessKey,
            @RequestParam String secretKey,
            @RequestParam(defaultValue = "false") boolean objectLock,
            ConsoleSession session,
            HttpServletResponse response) {
        AdminClient admin = gateway.administration(session);
        TenantReplicationTarget created = admin.replication()
                .putReplicationTarget(TenantReplicationTarget.newBuilder()
                        .setTenant(
                                tenant.isBlank()
                                        ? admin.users()
                                                .getCaller(GetCallerRequest.getDefaultInstance())
                                                .getTenant()
                                        : tenant.strip())
                        .setName(name.strip())
                        .setTarget(Replications.target(
                                name.strip(), address(to.strip()), region.strip(), accessKey.strip(), secretKey))
                        .setObjectLock(objectLock)
                        .build());
        FlashMessage.success(
                response, "Tenant " + created.getTenant() + " can replicate to " + Replications.arn(created));
        return "redirect:/admin/replications";
    }

    @PostMapping("/admin/replication-targets/delete")
    String deleteTarget(
            @RequestParam String tenant,
            @RequestParam String name,
            ConsoleSession session,
            HttpServletResponse response) {
        var _ = gateway.administration(session)
                .replication()
                .deleteReplicationTarget(DeleteReplicationTargetRequest.newBuilder()
                        .setTenant(tenant)
                        .setName(name)
                        .build());
        FlashMessage.success(response, "Deleted the target " + name);
        return "redirect:/admin/replications";
    }
}
