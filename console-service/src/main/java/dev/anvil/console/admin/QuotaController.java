package dev.anvil.console.admin;

import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.QuotaChange;
import dev.anvil.admin.v1.RetentionLimits;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.client.AdminClient;
import dev.anvil.client.RetentionLimitParser;
import dev.anvil.client.SizeLimitParser;
import dev.anvil.console.bucket.SettingsOverview;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.status.QuotaProtoConverter;
import jakarta.servlet.http.HttpServletResponse;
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
    private final GatewayClient gateway;
    private final SettingsOverview overview;

    QuotaController(GatewayClient gateway, SettingsOverview overview) {
        this.gateway = gateway;
        this.overview = overview;
    }

    @GetMapping("/buckets/{bucket}/settings/quota")
    String ofBucket(@PathVariable String bucket, ConsoleSession session, Model model) {
        AdminClient server = gateway.administration(session);
        overview.add(bucket, session, model);
        model.addAttribute(
                "detail",
                server.buckets()
                        .getBucket(
                                LookUpBucketRequest.newBuilder().setName(bucket).build()));
        model.addAttribute(
                "usage",
                server.buckets()
                        .getBucketUsage(GetBucketUsageRequest.newBuilder()
                                .setBucket(bucket)
                                .build()));
        return "admin/bucket-quota";
    }

    @PostMapping("/buckets/{bucket}/settings/quota")
    String changeBucket(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String size,
            @RequestParam(defaultValue = "") String objects,
            ConsoleSession session,
            HttpServletResponse response) {
        var _ = gateway.administration(session)
                .buckets()
                .updateBucket(UpdateBucketRequest.newBuilder()
                        .setName(bucket)
                        .setQuota(QuotaChange.newBuilder()
                                .setBytes(limit(size))
                                .setObjects(limit(objects))
                                .build())
                        .build());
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
        var _ = gateway.administration(session)
                .tenants()
                .updateTenant(UpdateTenantRequest.newBuilder()
                        .setName(tenant)
                        .setQuota(QuotaChange.newBuilder()
                                .setBytes(limit(size))
                                .setObjects(limit(objects))
                                .build())
                        .setRetentionLimits(limits(maxHistory, maxLock))
                        .build());
        FlashMessage.success(response, "Changed the quota");
        return "redirect:/access/tenants";
    }

    private static RetentionLimits limits(String history, String lock) {
        try {
            return RetentionLimitParser.change(history, lock);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "The limit is not valid", e.getMessage() + ".");
        }
    }

    private static long limit(String text) {
        try {
            return SizeLimitParser.parse(text.isBlank() ? "none" : text).orElse(QuotaProtoConverter.NO_LIMIT);
        } catch (IllegalArgumentException _) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST,
                    "'" + text + "' is not a limit",
                    "Write a number, for example 500 or 10GiB, or nothing for no limit.");
        }
    }
}
