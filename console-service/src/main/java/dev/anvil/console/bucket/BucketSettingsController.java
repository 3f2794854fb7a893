package dev.anvil.console.bucket;

import dev.anvil.api.v1.SetPublicAccessRequest;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.GatewaySettings;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import software.amazon.awssdk.services.s3.S3Client;

/** The settings of a bucket. Their documents are read and changed by S3, with the rights of the person. */
@Controller
final class BucketSettingsController {
    private final S3ClientFactory s3;
    private final GatewayClient gateway;
    private final GatewaySettings gatewaySettings;
    private final SettingsOverview overview;

    BucketSettingsController(
            S3ClientFactory s3, GatewayClient gateway, GatewaySettings gatewaySettings, SettingsOverview overview) {
        this.s3 = s3;
        this.gateway = gateway;
        this.gatewaySettings = gatewaySettings;
        this.overview = overview;
    }

    @GetMapping("/buckets/{bucket}/settings")
    String settings(@PathVariable String bucket, ConsoleSession session, Model model) {
        overview.add(bucket, session, model);
        return "settings";
    }

    @GetMapping("/buckets/{bucket}/settings/{name}")
    String setting(@PathVariable String bucket, @PathVariable String name, ConsoleSession session, Model model) {
        BucketSettingDocument setting = find(name);
        Map<String, Object> document = setting.read(s3.as(session), bucket);
        model.addAttribute("bucket", bucket);
        model.addAttribute("setting", setting);
        model.addAttribute("document", document);
        model.addAttribute("json", document.isEmpty() ? "" : AwsCliJson.write(document));
        model.addAttribute("examples", BucketPolicyExamples.of(bucket));
        model.addAttribute("tags", SettingFormConverter.tagLines(document));
        model.addAttribute("command", setting.command(bucket, gatewaySettings.publicS3Endpoint()));
        return settings(bucket, session, model);
    }

    private static BucketSettingDocument find(String name) {
        return BucketSettingDocument.of(name)
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.NOT_FOUND, "Page not found", "Buckets have no setting with this name."));
    }

    @PostMapping("/buckets/{bucket}/settings/{name}")
    String change(
            @PathVariable String bucket,
            @PathVariable String name,
            @RequestParam MultiValueMap<String, String> form,
            ConsoleSession session,
            HttpServletResponse response) {
        BucketSettingDocument setting = find(name);
        S3Client client = s3.as(session);
        String json = form.getFirst("json");
        Map<String, Object> document = json == null
                ? SettingFormConverter.apply(setting, setting.read(client, bucket), form)
                : json.isBlank() ? Map.of() : AwsCliJson.parse(json);
        if (setting == BucketSettingDocument.ACCESS_LOGS && form.containsKey("allow") && !document.isEmpty()) {
            String target = SettingFormConverter.text(form, "target");
            Map<String, Object> policy = BucketSettingDocument.POLICY.read(client, target);
            BucketSettingDocument.POLICY.write(client, target, SettingFormConverter.allowLogs(policy, bucket, form));
        }
        if (document.isEmpty()) {
            setting.remove(client, bucket);
        } else {
            setting.write(client, bucket, document);
        }
        FlashMessage.success(response, "Saved");
        return "redirect:/buckets/{bucket}/settings/{name}";
    }

    /** Allows or denies anonymous reads of all objects. */
    @PostMapping("/buckets/{bucket}/public")
    String open(
            @PathVariable String bucket,
            @RequestParam boolean open,
            ConsoleSession session,
            HttpServletResponse response) {
        var _ = gateway.buckets(session)
                .setPublicAccess(SetPublicAccessRequest.newBuilder()
                        .setBucketName(bucket)
                        .setPublic(open)
                        .build());
        FlashMessage.success(response, open ? "Anyone can list and read the files now" : "The bucket is private");
        return "redirect:/buckets/{bucket}/settings/public-access";
    }
}
