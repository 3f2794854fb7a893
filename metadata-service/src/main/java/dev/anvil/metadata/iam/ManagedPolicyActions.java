package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.IamUniqueIdGenerator;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.metadata.identity.PredefinedPolicy;
import dev.anvil.model.IamErrorCode;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Actions for managed policies and their versions. */
@GlobalComponent
final class ManagedPolicyActions implements IamActionFamily {
    private final ManagedPolicyLookup policies;
    private final ManagedPolicyRows rows;
    private final JdbcAggregateOperations aggregates;
    private final JdbcClient jdbc;
    private final IdentityChangeNotifier changes;
    private final InstantSource clock;
    private final IamTagRows tags;

    ManagedPolicyActions(
            ManagedPolicyLookup policies,
            ManagedPolicyRows rows,
            JdbcAggregateOperations aggregates,
            @Global JdbcClient jdbc,
            IdentityChangeNotifier changes,
            InstantSource clock) {
        this.policies = policies;
        this.rows = rows;
        this.aggregates = aggregates;
        this.jdbc = jdbc;
        this.changes = changes;
        this.clock = clock;
        this.tags = new IamTagRows(jdbc, "policy_tag", "arn");
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("CreatePolicy", this::create),
                entry("GetPolicy", (call, result) -> write(call, result, policies.require(call, "PolicyArn"))),
                entry("ListPolicies", this::list),
                entry("DeletePolicy", this::delete),
                entry("ListEntitiesForPolicy", this::listEntities),
                entry("CreatePolicyVersion", this::createVersion),
                entry("GetPolicyVersion", this::getVersion),
                entry("ListPolicyVersions", this::listVersions),
                entry("SetDefaultPolicyVersion", this::setDefaultVersion),
                entry("DeletePolicyVersion", this::deleteVersion),
                entry(
                        "TagPolicy",
                        (call, _) -> tags.add(policies.requireOwn(call).arn(), call.tags())),
                entry(
                        "UntagPolicy",
                        (call, _) -> tags.remove(policies.requireOwn(call).arn(), call.members("TagKeys"))),
                entry(
                        "ListPolicyTags",
                        (call, result) -> tags.list(
                                call,
                                result,
                                policies.require(call, "PolicyArn").arn())));
    }

    private void create(IamCall call, IamXmlWriter result) {
        String name = call.name("PolicyName");
        String path = call.path("Path");
        if (rows.existsByTenantIdAndNameIgnoreCase(call.tenant(), name)) {
            throw new IamFailure(IamErrorCode.ENTITY_ALREADY_EXISTS, "A policy called " + name + " already exists.");
        }
        IamQuota.POLICIES.require(rows.countByTenantId(call.tenant()) + 1, "policies");
        Instant now = clock.instant();
        ManagedPolicy policy = aggregates.insert(new ManagedPolicy(
                "arn:aws:iam::" + call.accountId() + ":policy" + path + name,
                call.tenant(),
                IamUniqueIdGenerator.create("ANPA"),
                name,
                path,
                call.description(),
                now,
                now,
                1,
                1));
        insertVersion(call, policy.arn(), 1, now);
        tags.add(policy.arn(), call.tags());
        write(call, result, policy);
    }

    private void insertVersion(IamCall call, String arn, int version, Instant created) {
        String document = call.text("PolicyDocument");
        IamQuota.POLICY_SIZE.require(document.length(), "the size of a policy");
        jdbc.sql("insert into policy_version (arn, version, document, created) values (?, ?, ?, ?)")
                .params(arn, version, document, Timestamp.from(created))
                .update();
    }

    private void write(IamCall call, IamXmlWriter result, ManagedPolicy policy) {
        result.element("Policy", element -> {
            writeContent(call, element, policy);
            tags.write(element, policy.arn());
        });
    }

    private void writeContent(IamCall call, IamXmlWriter result, ManagedPolicy policy) {
        Uses uses = uses(call, policy);
        result.text("PolicyName", policy.name())
                .text("PolicyId", policy.uniqueId())
                .text("Arn", policy.arn())
                .text("Path", policy.path())
                .text("DefaultVersionId", "v" + policy.defaultVersion())
                .text("AttachmentCount", uses.attachments())
                .text("PermissionsBoundaryUsageCount", uses.boundaries())
                .text("IsAttachable", true)
                .text("Description", policy.description())
                .time("CreateDate", policy.created())
                .time("UpdateDate", policy.updated());
    }

    private record Uses(long attachments, long boundaries) {}

    /** Other accounts may use the same predefined policies. */
    private Uses uses(IamCall call, ManagedPolicy policy) {
        return jdbc.sql("""
                        select (select count(*) from attached_policy join identity using (identity_id)
                                where arn = :arn and tenant_id = :tenant) as attachments,
                            (select count(*) from identity where boundary = :arn and tenant_id = :tenant) as boundaries""")
                .param("arn", policy.arn())
                .param("tenant", call.tenant())
                .query(Uses.class)
                .single();
    }

    private void list(IamCall call, IamXmlWriter result) {
        String scope = call.optional("Scope").orElse("All");
        boolean onlyAttached = call.optional("OnlyAttached").orElse("").equals("true");
        IamPageRequest page = call.page().ofLargeRows();
        List<ManagedPolicy> found = new ArrayList<>();
        if (!scope.equals("AWS")) {
            found.addAll(rows.list(call.tenant(), call.pathPrefix(), onlyAttached, page.after(), page.rows()));
        }
        if (!scope.equals("Local") && call.pathPrefix().equals(Identity.DEFAULT_PATH)) {
            predefined(call, onlyAttached, page.after()).forEach(found::add);
        }
        found.sort(Comparator.comparing(policy -> sortKey(policy.name())));
        page.write(result, "Policies", found, ManagedPolicy::name, (item, policy) -> writeContent(call, item, policy));
    }

    /** Returns the predefined policies after a name, sorted by name. */
    Stream<ManagedPolicy> predefined(IamCall call, boolean onlyAttached, String after) {
        return Arrays.stream(PredefinedPolicy.values())
                .map(ManagedPolicy::of)
                .filter(policy -> sortKey(policy.name()).compareTo(sortKey(after)) > 0)
                .filter(policy -> !onlyAttached || uses(call, policy).attachments() > 0)
                .sorted(Comparator.comparing(policy -> sortKey(policy.name())));
    }

    /** Writes the policy with all its versions. */
    void writeDetails(IamCall call, IamXmlWriter result, ManagedPolicy policy) {
        writeContent(call, result, policy);
        result.list("PolicyVersionList", versions(policy), (item, version) -> {
            item.document("Document", version.document());
            write(item, policy, version);
        });
    }

    /** Returns the text by which the database sorts names. */
    private static String sortKey(String name) {
        return name.toUpperCase(Locale.ROOT);
    }

    private void delete(IamCall call, IamXmlWriter result) {
        ManagedPolicy policy = policies.requireOwn(call);
        Uses uses = uses(call, policy);
        if (uses.attachments() > 0 || uses.boundaries() > 0) {
            throw new IamFailure(IamErrorCode.DELETE_CONFLICT, "Cannot delete a policy attached to entities.");
        }
        if (versions(policy).size() > 1) {
            throw new IamFailure(
                    IamErrorCode.DELETE_CONFLICT,
                    "This policy has more than one version. Before you delete a policy, you must delete the policy's"
                            + " versions. The default version is deleted with the policy.");
        }
        jdbc.sql("delete from managed_policy where arn = ?").param(policy.arn()).update();
    }

    private record Entity(IdentityKind kind, String name, String id) {}

    private void listEntities(IamCall call, IamXmlWriter result) {
        ManagedPolicy policy = policies.require(call, "PolicyArn");
        boolean boundaries = call.optional("PolicyUsageFilter").orElse("").equals("PermissionsBoundary");
        IamPageRequest page = call.page();
        // Sorted by kind and name, which together are the marker.
        List<Entity> entities = jdbc.sql(
                        "select kind, name, unique_id as id from identity where tenant_id = :tenant and "
                                + (boundaries
                                        ? "boundary = :arn"
                                        : "identity_id in (select identity_id from attached_policy where arn = :arn)")
                                + " and kind || upper(name) > :after order by kind || upper(name) limit :limit")
                .param("tenant", call.tenant())
                .param("arn", policy.arn())
                .param("after", page.after())
                .param("limit", page.rows())
                .query(Entity.class)
                .list();
        List<Entity> shown = entities.subList(0, Math.min(page.limit(), entities.size()));
        for (IdentityKind kind : List.of(IdentityKind.GROUP, IdentityKind.USER, IdentityKind.ROLE)) {
            result.list(
                    "Policy" + kind.title() + "s",
                    shown.stream().filter(entity -> entity.kind() == kind).toList(),
                    (item, entity) ->
                            item.text(kind.title() + "Name", entity.name()).text(kind.title() + "Id", entity.id()));
        }
        boolean more = entities.size() > shown.size();
        result.text("IsTruncated", more);
        if (more) {
            Entity last = shown.getLast();
            result.text("Marker", last.kind() + sortKey(last.name()));
        }
    }

    private record Version(int number, String document, Instant created) {}

    private void createVersion(IamCall call, IamXmlWriter result) {
        ManagedPolicy policy = policies.requireOwn(call);
        int number = policy.lastVersion() + 1;
        boolean isDefault = call.optional("SetAsDefault").orElse("").equals("true");
        IamQuota.VERSIONS_PER_POLICY.require(versions(policy).size() + 1, "versions of a policy");
        Instant now = clock.instant();
        insertVersion(call, policy.arn(), number, now);
        jdbc.sql("update managed_policy set last_version = ?, default_version = ?, updated = ? where arn = ?")
                .params(number, isDefault ? number : policy.defaultVersion(), Timestamp.from(now), policy.arn())
                .update();
        if (isDefault) {
            changes.policyChanged(policy.arn());
        }
        result.element(
                "PolicyVersion",
                element -> element.text("VersionId", "v" + number)
                        .text("IsDefaultVersion", isDefault)
                        .time("CreateDate", now));
    }

    private List<Version> versions(ManagedPolicy policy) {
        return PredefinedPolicy.findByArn(policy.arn())
                .map(predefined -> List.of(new Version(1, predefined.document(), Instant.EPOCH)))
                .orElseGet(() ->
                        jdbc.sql("""
                                select version as number, document, created from policy_version
                                where arn = ? order by version desc""").param(policy.arn()).query(Version.class).list());
    }

    private Version version(IamCall call, ManagedPolicy policy) {
        String id = call.text("VersionId");
        return versions(policy).stream()
                .filter(version -> id.equals("v" + version.number()))
                .findFirst()
                .orElseThrow(() -> new IamFailure(
                        IamErrorCode.NO_SUCH_ENTITY,
                        "Policy " + policy.arn() + " version " + id + " does not exist or is not attachable."));
    }

    private void getVersion(IamCall call, IamXmlWriter result) {
        ManagedPolicy policy = policies.require(call, "PolicyArn");
        Version version = version(call, policy);
        result.element("PolicyVersion", element -> {
            element.document("Document", version.document());
            write(element, policy, version);
        });
    }

    private static void write(IamXmlWriter result, ManagedPolicy policy, Version version) {
        result.text("VersionId", "v" + version.number())
                .text("IsDefaultVersion", version.number() == policy.defaultVersion())
                .time("CreateDate", version.created());
    }

    /** A policy has few versions, so there is always one page. */
    private void listVersions(IamCall call, IamXmlWriter result) {
        ManagedPolicy policy = policies.require(call, "PolicyArn");
        result.list("Versions", versions(policy), (item, version) -> write(item, policy, version))
                .text("IsTruncated", false);
    }

    private void setDefaultVersion(IamCall call, IamXmlWriter result) {
        ManagedPolicy policy = policies.requireOwn(call);
        jdbc.sql("update managed_policy set default_version = ?, updated = ? where arn = ?")
                .params(version(call, policy).number(), Timestamp.from(clock.instant()), policy.arn())
                .update();
        changes.policyChanged(policy.arn());
    }

    private void deleteVersion(IamCall call, IamXmlWriter result) {
        ManagedPolicy policy = policies.requireOwn(call);
        Version version = version(call, policy);
        if (version.number() == policy.defaultVersion()) {
            throw new IamFailure(IamErrorCode.DELETE_CONFLICT, "Cannot delete the default version of a policy.");
        }
        jdbc.sql("delete from policy_version where arn = ? and version = ?")
                .params(policy.arn(), version.number())
                .update();
    }
}
