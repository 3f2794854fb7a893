package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.UNSET;
import static dev.anvil.cli.manifest.PlainValues.text;
import static dev.anvil.cli.manifest.PlainValues.withoutUnset;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.cli.admin.HistoryLoss;
import dev.anvil.cli.manifest.ManifestPlan.Phase;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.client.RetentionLimitParser;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.RetentionLimits;
import dev.anvil.status.QuotaProtoConverter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A file with buckets, users and policies, which a store is made to match. */
public final class ManifestFile {
    static final String TENANTS = "tenants";

    private static final List<String> FIELDS = List.of(
            "buckets",
            "users",
            "groups",
            "roles",
            "policies",
            "replications",
            "replicationTargets",
            QuotaField.NAME,
            "maxHistory",
            "maxLock");
    private static final long MIN_ACCOUNT_ID = 100_000_000_000L;
    private static final int MAX_PROBLEMS_SHOWN = 50;

    private final String name;
    private final Path folder;
    private final Map<String, String> environment;
    private final YamlValue root;

    private ManifestFile(String name, Path folder, Map<String, String> environment, InputStream content) {
        this.name = name;
        this.folder = folder;
        this.environment = environment;
        try {
            this.root = YamlValue.read(content);
        } catch (ManifestProblem problem) {
            throw failure(name, List.of(problem), "Nothing was changed.");
        }
    }

    /** @param file a hyphen for standard input */
    public static ManifestFile read(Path file, Map<String, String> environment) {
        if (file.toString().equals("-")) {
            return new ManifestFile("standard input", Path.of(""), environment, System.in);
        } else if (Files.isDirectory(file)) {
            throw new CommandFailure(file + " is a folder, not a file");
        }
        try (InputStream content = Files.newInputStream(file)) {
            return new ManifestFile(file.toString(), file.resolveSibling(""), environment, content);
        } catch (IOException e) {
            throw new CommandFailure(FailureMessage.of(e), e);
        }
    }

    /** Checks the whole file against the store before it changes anything. */
    public ManifestReport apply(AdminClient server, boolean prune, boolean dryRun) {
        return apply(server, prune, dryRun, _ -> {});
    }

    /** @param consent gets the losses before the first change, if there are any, and throws to refuse them */
    ManifestReport apply(AdminClient server, boolean prune, boolean dryRun, Consumer<List<String>> consent) {
        requireSuperAdmin(server);
        ManifestPlan plan = new ManifestPlan(prune);
        plan(server, plan);
        if (!plan.problems().isEmpty()) {
            throw failure(name, plan.problems(), "Nothing was changed.");
        }
        List<String> losses = plan.report(dryRun).losses();
        if (!dryRun && !losses.isEmpty()) {
            consent.accept(losses);
        }
        try {
            if (!dryRun) {
                plan.execute();
            }
        } catch (ManifestProblem problem) {
            throw failure(
                    name,
                    List.of(problem),
                    "Other changes may have been made. Applying the file again makes the remaining ones.");
        }
        return plan.report(dryRun);
    }

    static void requireSuperAdmin(AdminClient server) {
        if (server.users().getCaller(GetCallerRequest.getDefaultInstance()).getAdminRole()
                != AdminRole.ADMIN_ROLE_SUPER_ADMIN) {
            throw new CommandFailure("this command needs the access key of a super-admin");
        }
    }

    private void plan(AdminClient server, ManifestPlan plan) {
        String own =
                server.users().getCaller(GetCallerRequest.getDefaultInstance()).getTenant();
        Map<String, YamlValue> sources = sources(own, plan);
        Map<String, Tenant> stored = new HashMap<>();
        Map<String, String> accounts = new HashMap<>();
        for (Tenant tenant : Listings.tenants(server)) {
            stored.put(tenant.getName(), tenant);
            accounts.put(tenant.getName(), tenant.getAccountId());
        }
        // Policies need the ids of new tenants before these are created.
        SecureRandom random = new SecureRandom();
        sources.keySet()
                .forEach(tenant -> accounts.putIfAbsent(
                        tenant, Long.toString(random.nextLong(MIN_ACCOUNT_ID, 10 * MIN_ACCOUNT_ID))));
        ManifestReferences references = new ManifestReferences(folder, environment, accounts);
        Set<String> keyIds = new HashSet<>();
        sources.forEach((tenantName, source) -> {
            String account = Objects.requireNonNull(accounts.get(tenantName));
            ManifestTenant tenant =
                    new ManifestTenant(server, tenantName, account, stored.get(tenantName), tenantName.equals(own));
            BucketSection buckets = new BucketSection(tenant, plan, references, planTenant(tenant, source, plan));
            Map<String, Boolean> versioned =
                    source.find("buckets").map(buckets::plan).orElse(Map.of());
            plan.check(source, new IdentitySections(tenant, plan, references, source, keyIds)::plan);
            new ReplicationSections(tenant, plan, references, versioned).plan(source);
        });
    }

    /** Returns the part of the file for each tenant. The top of the file belongs to that of the caller. */
    private Map<String, YamlValue> sources(String own, ManifestPlan plan) {
        Map<String, YamlValue> sources = new LinkedHashMap<>();
        plan.checkEach(root, (field, _) -> {
            if (!field.equals(TENANTS)) {
                sources.put(own, root);
            }
        });
        root.find(TENANTS)
                .ifPresent(section -> plan.checkEach(section, (tenant, source) -> {
                    if (sources.putIfAbsent(tenant, source) != null) {
                        throw source.problem("the top of the file already describes your own tenant " + tenant);
                    }
                }));
        Set<String> buckets = new HashSet<>();
        for (YamlValue source : sources.values()) {
            source.find("buckets")
                    .ifPresent(section -> plan.checkEach(section, (bucket, entry) -> {
                        if (!buckets.add(bucket)) {
                            throw entry.problem("two tenants have the bucket " + bucket);
                        }
                    }));
        }
        return sources;
    }

    /** Returns the limits that the tenant will have. */
    private RetentionLimits planTenant(ManifestTenant tenant, YamlValue source, ManifestPlan plan) {
        List<String> known = source.equals(root)
                ? Stream.concat(FIELDS.stream(), Stream.of(TENANTS)).toList()
                : FIELDS;
        Map<String, Object> declared = plan.read(source, known, (field, value) -> switch (field) {
            case QuotaField.NAME -> QuotaField.read(value, plan);
            case "maxHistory", "maxLock" ->
                format(value.parse(text -> new RetentionLimits(limit(text), null))
                        .history());
            default -> UNSET;
        });
        String subject = "tenant " + tenant.name();
        Tenant stored = tenant.stored();
        Map<String, Object> before = stored == null ? null : fields(stored);
        Map<String, Object> after = plan.merge(subject, before, declared, _ -> true);
        String history = after.getOrDefault("maxHistory", "unlimited").toString();
        String lock = after.getOrDefault("maxLock", "unlimited").toString();
        if (plan.compare(subject, before, after)) {
            AdminClient server = tenant.server();
            if (stored != null) {
                boolean shortens = shortensHistory(stored, limit(history));
                plan.noteLoss(subject, HistoryLoss.ofTenant(server, tenant.name(), QuotaField.update(after), shortens));
            }
            if (before == null) {
                plan.add(
                        Phase.TENANTS,
                        source,
                        () -> server.tenants()
                                .createTenant(CreateTenantRequest.newBuilder()
                                        .setName(tenant.name())
                                        .setAccountId(tenant.accountId())
                                        .build()));
            }
            plan.add(
                    Phase.TENANTS,
                    source,
                    () -> server.tenants()
                            .updateTenant(UpdateTenantRequest.newBuilder()
                                    .setName(tenant.name())
                                    .setQuota(QuotaField.update(after))
                                    .setRetentionLimits(RetentionLimitParser.change(history, lock))
                                    .build()));
        }
        return new RetentionLimits(limit(history), limit(lock));
    }

    private static boolean shortensHistory(Tenant tenant, @Nullable Duration limit) {
        Duration former =
                QuotaProtoConverter.limits(tenant.getRetentionLimits()).history();
        return limit != null && (former == null || limit.compareTo(former) < 0);
    }

    static Map<String, Object> fields(Tenant tenant) {
        var limits = QuotaProtoConverter.limits(tenant.getRetentionLimits());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(QuotaField.NAME, QuotaField.of(QuotaProtoConverter.quota(tenant.getQuota())));
        fields.put("maxHistory", format(limits.history()));
        fields.put("maxLock", format(limits.lock()));
        return withoutUnset(fields);
    }

    private static @Nullable Duration limit(String text) {
        return RetentionLimitParser.parse(text).orElse(null);
    }

    private static String format(@Nullable Duration limit) {
        return limit == null ? UNSET : HumanDurationFormat.format(limit);
    }

    private static CommandFailure failure(String file, List<ManifestProblem> problems, String consequence) {
        return new CommandFailure(problems.stream()
                .sorted(Comparator.comparingInt(ManifestProblem::line))
                .map(problem -> file + ":" + problem.line() + ": " + problem.getMessage())
                .distinct()
                .limit(MAX_PROBLEMS_SHOWN)
                .collect(Collectors.joining("\n", "", "\n" + consequence)));
    }
}
