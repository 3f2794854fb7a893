package dev.anvil.cli.admin;

import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.cli.output.Table;
import dev.anvil.client.Listings;
import dev.anvil.model.HumanReadableText;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "audit", description = "List the changes by administrators, newest first. --json has all details.")
final class ListAuditLogCommand implements Callable<Integer> {
    private static final Pattern USER = Pattern.compile("^arn:aws:iam::([0-9]+):user/(?:\\S*/)?");
    private static final int MAX_DETAIL = 80;

    @Mixin
    private final AdminCommandMixin admin = new AdminCommandMixin();

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "The maximum number of changes (default: ${DEFAULT-VALUE}).")
    private int limit;

    @Override
    public Integer call() {
        Map<String, String> tenants = new HashMap<>();
        return admin.run(
                server -> {
                    List<AuditEntry> entries = Listings.audit(server, limit).toList();
                    if (entries.stream()
                            .anyMatch(entry -> USER.matcher(entry.getActor()).find())) {
                        Listings.tenants(server)
                                .forEach(tenant -> tenants.put(tenant.getAccountId(), tenant.getName()));
                    }
                    return entries;
                },
                entries -> text(entries, tenants));
    }

    /** @param tenants their names by account id */
    static String text(List<AuditEntry> entries, Map<String, String> tenants) {
        Table table = new Table("WHEN", "WHO", "WHAT", "TO", "DETAIL");
        for (AuditEntry entry : entries) {
            String detail = entry.getDetail().strip().replaceAll("\\s+", " ");
            table.row(
                    HumanReadableText.localTime(Instant.ofEpochMilli(entry.getAtMillis())),
                    actor(entry.getActor(), tenants),
                    entry.getAction(),
                    entry.getSubject(),
                    detail.length() > MAX_DETAIL ? detail.substring(0, MAX_DETAIL) + "..." : detail);
        }
        return entries.isEmpty() ? "no changes" : table.render();
    }

    /** IAM records an ARN, and the other APIs a name with the access key. Both become TENANT/NAME. */
    private static String actor(String recorded, Map<String, String> tenants) {
        Matcher user = USER.matcher(recorded);
        return user.find() && tenants.containsKey(user.group(1))
                ? tenants.get(user.group(1)) + "/" + recorded.substring(user.end())
                : recorded.replaceFirst("^(\\S+) \\(\\S+\\)", "$1");
    }
}
