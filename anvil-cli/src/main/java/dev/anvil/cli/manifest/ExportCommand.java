package dev.anvil.cli.manifest;

import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.manifest.StoredIdentities.Kind;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.client.AdminClient;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.crypto.LossConfirmation;
import dev.anvil.s3.xml.UrlEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "export",
        description = "Print buckets, users, keys and policies as a file for `anvil apply`.",
        footer = {
            "",
            "Examples:",
            "  anvil export > anvil.yml",
            "  anvil export users --secrets secrets > users.yml    # for a second site"
        })
public final class ExportCommand implements Callable<Integer> {
    private static final List<String> PARTS = List.of("buckets", "users", "replications");

    /** Each store creates this user for itself, with the key in its {@code anvil.env}. */
    private static final String FIRST_ADMINISTRATOR = "default/admin";

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Parameters(
            paramLabel = "PART",
            description = "buckets, users (with keys, groups, roles and policies) or replications. Default: all.")
    private List<String> parts = PARTS;

    @Option(names = "--tenant", paramLabel = "TENANT", description = "Only this tenant.")
    private @Nullable String onlyTenant;

    @Option(
            names = "--secrets",
            paramLabel = "DIR",
            description =
                    "Write the secret of each access key to a file in DIR. Needs the cluster secret, as on a node.")
    private @Nullable Path secrets;

    @Override
    public Integer call() throws IOException {
        for (String part : parts) {
            if (!PARTS.contains(part)) {
                throw new CommandFailure("'" + part + "' is not one of " + String.join(", ", PARTS)
                        + ". To write a file: anvil export > FILE");
            }
        }
        Map<String, Object> file = new LinkedHashMap<>();
        Map<String, Object> others = new LinkedHashMap<>();
        try (GatewayConnection gateway = connection.open()) {
            AdminClient server = gateway.administration();
            ManifestFile.requireSuperAdmin(server);
            String own = server.users()
                    .getCaller(GetCallerRequest.getDefaultInstance())
                    .getTenant();
            List<Tenant> tenants = Listings.tenants(server);
            Map<String, String> accounts =
                    tenants.stream().collect(Collectors.toMap(Tenant::getAccountId, Tenant::getName));
            for (Tenant stored : onlyTenant == null
                    ? tenants
                    : List.of(server.tenants()
                            .getTenant(GetTenantRequest.newBuilder()
                                    .setName(onlyTenant)
                                    .build()))) {
                String name = stored.getName();
                ManifestTenant tenant =
                        new ManifestTenant(server, name, stored.getAccountId(), stored, name.equals(own));
                Map<String, Object> fields = ManifestFile.fields(stored);
                fields.putAll(sections(tenant, policy -> ManifestReferences.portable(policy, name, accounts)));
                // With several tenants, the meaning of the file must not depend on the administrator that applies it.
                if (tenants.size() == 1) {
                    file.putAll(fields);
                } else {
                    others.put(name, fields);
                    file.put(ManifestFile.TENANTS, others);
                }
            }
        }
        output.show(file, () -> PlainValues.toYaml(file));
        return 0;
    }

    /** Empty sections remain, so that {@code --prune} also deletes their last entry at another site. */
    private Map<String, Object> sections(ManifestTenant tenant, UnaryOperator<Object> portable) throws IOException {
        Map<String, Object> sections = new LinkedHashMap<>();
        if (parts.contains("buckets")) {
            sections.put("buckets", BucketSection.export(tenant, portable, this::omit));
        }
        if (parts.contains("users")) {
            StoredIdentities stored = new StoredIdentities(tenant);
            stored.rootUser().ifPresent(root -> omit(tenant.subject("the root user", root)));
            Map<String, Object> policies = new LinkedHashMap<>();
            stored.policies().forEach((name, policy) -> policies.put(name, portable.apply(policy.document())));
            sections.put("policies", policies);
            for (Kind kind : Kind.values()) {
                sections.put(kind.section(), identities(tenant, stored, kind, portable));
            }
        }
        if (parts.contains("replications")) {
            sections.putAll(ReplicationSections.export(tenant));
        }
        return sections;
    }

    private Map<String, Object> identities(
            ManifestTenant tenant, StoredIdentities stored, Kind kind, UnaryOperator<Object> portable)
            throws IOException {
        Map<String, Object> identities = new LinkedHashMap<>();
        for (Map.Entry<String, Map<String, Object>> identity : stored.all(kind).entrySet()) {
            String name = identity.getKey();
            if (kind == Kind.USER && FIRST_ADMINISTRATOR.equals(tenant.name() + "/" + name)) {
                continue;
            }
            Map<String, Object> fields = StoredIdentities.withPolicyNames(
                    identity.getValue(), stored.policies().keySet());
            Stream.of("trustPolicy", "inlinePolicies")
                    .forEach(field -> fields.computeIfPresent(field, (_, policy) -> portable.apply(policy)));
            if (kind == Kind.USER) {
                fields.put("keys", keys(tenant, stored.keysOf(name), portable));
            }
            identities.put(name, fields);
        }
        return identities;
    }

    private List<Object> keys(
            ManifestTenant tenant, Map<String, Map<String, Object>> stored, UnaryOperator<Object> portable)
            throws IOException {
        List<Object> keys = new ArrayList<>();
        for (Map.Entry<String, Map<String, Object>> key : stored.entrySet()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("id", key.getKey());
            if (secrets != null) {
                fields.put(
                        "secret",
                        Map.of(
                                "file",
                                writeSecret(tenant, key.getKey(), secrets).toString()));
            }
            fields.put("enabled", "true");
            fields.putAll(key.getValue());
            fields.computeIfPresent("policy", (_, policy) -> portable.apply(policy));
            keys.add(fields);
        }
        return keys;
    }

    private Path writeSecret(ManifestTenant tenant, String id, Path folder) throws IOException {
        String confirmation = connection
                .clusterSecret()
                .map(secret -> LossConfirmation.withSecret(secret).create(LossConfirmation.EXPORT, Instant.now()))
                .orElse("");
        String secret = tenant.read("ExportAccessKey", Map.of("AccessKeyId", id), confirmation)
                .text("SecretAccessKey");
        // Only its owner can read a temporary file. Users choose ids, which must not be the names of other files.
        Path written = Files.writeString(Files.createTempFile(Files.createDirectories(folder), null, null), secret);
        return Files.move(written, folder.resolve(UrlEncoding.encode(id) + ".secret"), StandardCopyOption.ATOMIC_MOVE);
    }

    private void omit(String subject) {
        output.remark("Not exported: " + subject);
    }
}
