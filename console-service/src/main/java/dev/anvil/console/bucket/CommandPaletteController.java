package dev.anvil.console.bucket;

import dev.anvil.client.Listings;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.IamClientFactory;
import dev.anvil.console.session.ConsoleSession;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lists names once when the command palette opens. The browser filters them while the person types. */
@RestController
final class CommandPaletteController {

    private static final int MAX_NAMES = 1_000;

    private final GatewayClient gateway;
    private final IamClientFactory iam;

    CommandPaletteController(GatewayClient gateway, IamClientFactory iam) {
        this.gateway = gateway;
        this.iam = iam;
    }

    /** @param settings the titles of the settings of a bucket, by the last part of their address */
    record PaletteNames(
            List<String> buckets,
            List<String> users,
            List<String> groups,
            List<String> roles,
            Map<String, String> settings) {}

    @GetMapping("/palette")
    @ReservesMemory
    PaletteNames names(ConsoleSession session) {
        Map<String, String> settings = new LinkedHashMap<>(Map.of("history", "History"));
        for (BucketSettingDocument setting : BucketSettingDocument.values()) {
            settings.put(setting.path(), setting.title());
        }
        if (gateway.isAdministrator(session)) {
            settings.put("replication", "Replication");
            settings.put("quota", "Quota");
        }
        return new PaletteNames(
                EmptyIfAccessDenied.get(() -> Listings.ownBuckets(gateway.buckets(session), "")
                                .limit(MAX_NAMES)
                                .map(bucket -> bucket.getName())
                                .toList())
                        .orElse(List.of()),
                identities("User", session),
                identities("Group", session),
                identities("Role", session),
                settings);
    }

    private List<String> identities(String kind, ConsoleSession session) {
        return EmptyIfAccessDenied.get(() -> iam.as(session).list("List" + kind + "s", kind + "s", Map.of()))
                .orElseGet(Stream::empty)
                .limit(MAX_NAMES)
                .map(identity -> identity.text(kind + "Name"))
                .toList();
    }
}
