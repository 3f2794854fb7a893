package dev.anvil.console.admin;

import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.BucketDetail;
import dev.anvil.client.QuotaUpdate;
import dev.anvil.client.RetentionLimitsUpdate;
import dev.anvil.client.SizeLimitParser;
import dev.anvil.client.TenantInfo;
import dev.anvil.console.bucket.SettingsOverview;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.util.OptionalLong;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The quotas of tenants and buckets. */
@Controller
final class QuotaController {
    private final SignedInGatewayClient client;
    private final SettingsOverview overview;

    QuotaController(SignedInGatewayClient client, SettingsOverview overview) {
        this.client = client;
        this.overview = overview;
    }

    @GetMapping("/buckets/{bucket}/settings/quota")
    String ofBucket(@PathVariable String bucket, ConsoleSession session, Model model) {
        AdminServiceClient server = client.administration(session);
        overview.add(bucket, session, model);
        model.addAttribute("detail", server.bucket(bucket));
        model.addAttribute("usage", server.bucketUsage(bucket));
        return "admin/bucket-quota";
    }

    @PostMapping("/buckets/{bucket}/settings/quota")
    String changeBucket(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String size,
            @RequestParam(defaultValue = "") String objects,
            ConsoleSession session,
            HttpServletResponse response) {
        BucketDetail _ =
                client.administration(session).updateBucket(bucket, new QuotaUpdate(limit(size), limit(objects)));
        FlashMessage.success(response, "Changed the quota");
        return "redirect:/buckets/{bucket}/settings/quota";
    }

    @PostMapping("/admin/tenants/{tenant}/quota")
    String changeTenant(
            @PathVariable String tenant,
            @RequestParam(defaultValue = "") String size,
            @RequestParam(defaultValue = "") String objects,
            @RequestParam(defaultValue = "unlimited") String maxHistory,
            @RequestParam(defaultValue = "unlimited") String maxLock,
            ConsoleSession session,
            HttpServletResponse response) {
        TenantInfo _ = client.administration(session)
                .updateTenant(
                        tenant, null, null, new QuotaUpdate(limit(size), limit(objects)), limits(maxHistory, maxLock));
        FlashMessage.success(response, "Changed the quota");
        return "redirect:/access/tenants";
    }

    private static RetentionLimitsUpdate limits(String history, String lock) {
        try {
            return RetentionLimitsUpdate.parse(history, lock);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "The limit is not valid", e.getMessage() + ".");
        }
    }

    private static OptionalLong limit(String text) {
        try {
            return SizeLimitParser.parse(text.isBlank() ? "none" : text);
        } catch (IllegalArgumentException _) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST,
                    "'" + text + "' is not a limit",
                    "Write a number, for example 500 or 10GiB, or nothing for no limit.");
        }
    }
}
