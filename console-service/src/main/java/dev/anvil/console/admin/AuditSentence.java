package dev.anvil.console.admin;

import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of the audit log as a sentence, such as "admin made photos public".
 *
 * @param parts the words after the actor
 */
public record AuditSentence(String actor, List<Fragment> parts, AuditEntry entry) {
    private static final String UNKNOWN_RESULT = " (result unknown)";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final Pattern IAM_IDENTIFIER =
            Pattern.compile("(\\w*(?:Name|Arn|Id|ID|PermissionsBoundary))=(\\S+)");
    private static final Pattern IAM_ENTITY = Pattern.compile("User|Group|Role");

    /**
     * The sentences by action, or by action and detail. The actions of IAM have their parameters as placeholders, and
     * those that exist for users, groups and roles have X in place of these words. Restores and merges are recorded
     * when they start, and can still be refused for a conflict or a quota.
     */
    private static final Map<String, String> SENTENCES = Map.ofEntries(
            Map.entry("user.create", "created the user {subject}"),
            Map.entry("user.update", "changed the user {subject}"),
            Map.entry("user.delete", "deleted the user {subject}"),
            Map.entry("user.reset-secret", "replaced the secret key of {subject}"),
            Map.entry("user.rotate", "rotated the secret key of {subject}"),
            Map.entry("policy.grant", "granted {detail} to {subject}"),
            Map.entry("policy.revoke", "revoked {detail} from {subject}"),
            Map.entry("tenant.create", "created the tenant {subject}"),
            Map.entry("tenant.update", "changed the tenant {subject}"),
            Map.entry("tenant.delete", "deleted the tenant {subject}"),
            Map.entry("region.create", "created the region {subject}"),
            Map.entry("region.update", "changed the region {subject}"),
            Map.entry("region.delete", "deleted the region {subject}"),
            Map.entry("bucket.create", "created the bucket {subject}"),
            Map.entry("bucket.update", "changed the quota of {subject}"),
            Map.entry("bucket.delete", "deleted the bucket {subject}"),
            Map.entry("bucket.undelete", "restored the deleted bucket {subject}"),
            Map.entry(
                    "bucket.recreate",
                    "found {subject} missing in the restored database, and created it again as an empty, ordinary bucket"),
            Map.entry("bucket.restore", "started to restore an earlier state of {subject}"),
            Map.entry("bucket.setting policy set, public", "made {subject} public"),
            Map.entry("object.undelete", "started to restore deleted files in {subject}"),
            Map.entry("bucket.undo", "started to undo changes in {subject}"),
            Map.entry("change.cancel", "cancelled a restore or a merge of {subject}"),
            Map.entry("object.purge", "deleted {detail} in {subject} permanently"),
            Map.entry("history.dismiss", "dismissed the warning about a mass deletion in {subject}"),
            Map.entry("history.retention", "changed how long {subject} keeps its history"),
            Map.entry("snapshot.create", "took a snapshot of {subject}"),
            Map.entry("snapshot.lock", "locked a snapshot of {subject}"),
            Map.entry("snapshot.delete", "deleted the snapshot {detail} of {subject}"),
            Map.entry("snapshot.schedule", "changed the snapshot schedule of {subject}"),
            Map.entry("branch.create", "created the branch {subject}"),
            Map.entry("branch.merge", "started to merge a branch into {subject}"),
            Map.entry("branch.delete", "deleted the branch {subject}"),
            Map.entry("replication.put", "set up the replication of {subject}"),
            Map.entry("replication.rules", "changed the replication rules of {subject}"),
            Map.entry("replication-target.put", "defined the replication target {subject}"),
            Map.entry("replication-target.delete", "deleted the replication target {subject}"),
            Map.entry("replication.delete", "stopped the replication of {subject}"),
            Map.entry("setting.put", "changed the setting {subject}"),
            Map.entry("setting.delete", "deleted the setting {subject}"),
            Map.entry("events.resend", "sent the refused events to {subject} again"),
            Map.entry("task.retry", "retried the task {subject}"),
            Map.entry("task.cancel", "deleted the task {subject}"),
            Map.entry("sweep.resume", "resumed the deletion of shards"),
            Map.entry("rebalance.pause", "paused the rebalancing"),
            Map.entry("rebalance.resume", "resumed the rebalancing"),
            Map.entry("secret.rotate", "rotated the {subject}"),
            Map.entry("keys.rotate", "encrypted all secrets with the key {subject}"),
            Map.entry("drive.add", "asked to add the drive {subject}"),
            Map.entry("drive.release", "released the drive {subject}"),
            Map.entry("node.invite", "created an invitation for a new node"),
            Map.entry("node.join", "added the node {subject}"),
            Map.entry("node.maintenance", "announced {detail} of maintenance for the node {subject}"),
            Map.entry("node.maintenance ended", "ended the maintenance of the node {subject}"),
            Map.entry("node.state UP", "returned the node {subject} to service"),
            Map.entry("drive.state UP", "returned the drive {subject} to service"),
            Map.entry("drive.state DRAINING", "started to drain the drive {subject}"),
            Map.entry("drive.state DECOMMISSIONED", "removed the drive {subject}"),
            Map.entry("drive.state DECOMMISSIONED, loss accepted", "gave up the drive {subject}"),
            Map.entry("node.state DRAINING", "started to drain the node {subject}"),
            Map.entry("node.state DECOMMISSIONED", "retired the node {subject}"),
            Map.entry("node.state DECOMMISSIONED, loss accepted", "retired the node {subject} and gave up its drives"),
            Map.entry("iam:CreateX", "created the X {XName}"),
            Map.entry("iam:UpdateX", "changed the X {XName}"),
            Map.entry("iam:DeleteX", "deleted the X {XName}"),
            Map.entry("iam:TagX", "tagged the X {XName}"),
            Map.entry("iam:UntagX", "removed tags from the X {XName}"),
            Map.entry("iam:PutXPolicy", "saved the policy {PolicyName} of {XName}"),
            Map.entry("iam:DeleteXPolicy", "deleted the policy {PolicyName} of {XName}"),
            Map.entry("iam:AttachXPolicy", "attached the policy {PolicyArn} to {XName}"),
            Map.entry("iam:DetachXPolicy", "detached the policy {PolicyArn} from {XName}"),
            Map.entry("iam:PutXPermissionsBoundary", "limited {XName} by the boundary {PermissionsBoundary}"),
            Map.entry("iam:DeleteXPermissionsBoundary", "removed the permissions boundary of {XName}"),
            Map.entry("iam:AddUserToGroup", "added {UserName} to the group {GroupName}"),
            Map.entry("iam:RemoveUserFromGroup", "removed {UserName} from the group {GroupName}"),
            Map.entry("iam:UpdateAssumeRolePolicy", "changed the trust policy of the role {RoleName}"),
            Map.entry("iam:CreateAccessKey", "created an access key for {UserName}"),
            Map.entry("iam:ImportAccessKey", "imported an access key for {UserName}"),
            Map.entry("iam:CreateOwnAccessKey", "created its own access key {AccessKeyId}"),
            Map.entry("iam:DeleteOwnAccessKey", "deleted its own access key {AccessKeyId}"),
            Map.entry("iam:UpdateAccessKey", "changed an access key of {UserName}"),
            Map.entry("iam:DeleteAccessKey", "deleted an access key of {UserName}"),
            Map.entry("iam:CreatePolicy", "created the policy {PolicyName}"),
            Map.entry("iam:CreatePolicyVersion", "changed the policy {PolicyArn}"),
            Map.entry("iam:SetDefaultPolicyVersion", "chose another version of the policy {PolicyArn}"),
            Map.entry("iam:DeletePolicyVersion", "deleted a version of the policy {PolicyArn}"),
            Map.entry("iam:DeletePolicy", "deleted the policy {PolicyArn}"));

    /** The settings of buckets whose names are not words of a sentence. */
    private static final Map<String, String> SETTINGS = Map.of(
            "acl",
            "access control list",
            "cors",
            "CORS rules",
            "lifecycle",
            "lifecycle rules",
            "logging",
            "access logging",
            "notification",
            "notifications",
            "tagging",
            "tags");

    /** @param name whether the text is the name of something, which pages emphasize */
    public record Fragment(String text, boolean name) {}

    /** Returns the newest entries. */
    static Stream<AuditSentence> newest(GatewayClient gateway, ConsoleSession session, int limit) {
        AdminClient server = gateway.administration(session);
        Stream<AuditEntry> entries = Listings.audit(server, limit);
        Tenant own = server.tenants()
                .getTenant(GetTenantRequest.newBuilder()
                        .setName(gateway.profile(session).tenant())
                        .build());
        return entries.map(entry -> of(entry, own.getName(), own.getAccountId()));
    }

    /** Names in the reader's tenant are short. Others keep their tenant or account, since each can have an "admin". */
    static AuditSentence of(AuditEntry entry, String tenant, String account) {
        boolean unknown = entry.getDetail().endsWith(UNKNOWN_RESULT);
        String detail = unknown
                ? entry.getDetail().substring(0, entry.getDetail().length() - UNKNOWN_RESULT.length())
                : entry.getDetail();
        Map<String, String> values = entry.getAction().startsWith("iam:") ? iamNames(detail) : new HashMap<>();
        values.put("subject", shortName(entry.getSubject(), tenant));
        values.put("detail", detail);
        values.put("action", entry.getAction());
        String sentence = sentence(entry.getAction(), detail);
        if (PLACEHOLDER.matcher(sentence).results().anyMatch(found -> !values.containsKey(found.group(1)))) {
            sentence = sentence("", "");
        }
        return new AuditSentence(
                actor(entry.getActor(), tenant, account),
                parts(sentence + (unknown ? UNKNOWN_RESULT : ""), values),
                entry);
    }

    /** Returns the whole sentence. */
    public String text() {
        return actor + " " + parts.stream().map(Fragment::text).collect(Collectors.joining());
    }

    private static String sentence(String action, String detail) {
        String known = SENTENCES.getOrDefault(action + " " + detail, SENTENCES.get(action));
        if (known != null) {
            return known;
        }
        if (action.equals("bucket.setting")) {
            String setting = detail.split(" ", 2)[0];
            return (detail.endsWith(" removed") ? "removed the " : "changed the ")
                    + SETTINGS.getOrDefault(setting, setting.replace('-', ' ')) + " of {subject}";
        }
        Matcher entity = IAM_ENTITY.matcher(action);
        String shared = SENTENCES.get(entity.replaceFirst("X"));
        return shared != null && entity.find(0)
                ? shared.replace("{X", "{" + entity.group())
                        .replace("X", entity.group().toLowerCase(Locale.ROOT))
                : "performed {action} on {subject}";
    }

    private static List<Fragment> parts(String sentence, Map<String, String> values) {
        List<Fragment> parts = new ArrayList<>();
        Matcher placeholder = PLACEHOLDER.matcher(sentence);
        int end = 0;
        while (placeholder.find()) {
            parts.add(new Fragment(sentence.substring(end, placeholder.start()), false));
            parts.add(new Fragment(values.getOrDefault(placeholder.group(1), ""), true));
            end = placeholder.end();
        }
        parts.add(new Fragment(sentence.substring(end), false));
        return parts;
    }

    /** Names come first in the detail. The rest is ignored, because a description could imitate a name. */
    private static Map<String, String> iamNames(String detail) {
        Map<String, String> names = new HashMap<>();
        for (String parameter : detail.split(", ", -1)) {
            Matcher identifier = IAM_IDENTIFIER.matcher(parameter);
            if (!identifier.matches()) {
                break;
            }
            names.putIfAbsent(identifier.group(1), afterLast('/', identifier.group(2)));
        }
        return names;
    }

    /** A session keeps the name of its role, because people choose the names of their sessions. */
    private static String actor(String recorded, String tenant, String account) {
        if (recorded.equals("a service")) {
            return "Anvil";
        }
        String caller = recorded.split(" started by ", 2)[0];
        if (!caller.startsWith("arn:")) {
            return shortName(caller, tenant);
        }
        String resource = afterLast(':', caller);
        String name =
                resource.startsWith("user/") ? afterLast('/', resource) : resource.substring(resource.indexOf('/') + 1);
        String owner = afterLast(':', caller.substring(0, caller.lastIndexOf(':')));
        return owner.equals(account) ? name : owner + "/" + name;
    }

    /** Removes the reader's tenant, and an id in parentheses after the name. */
    private static String shortName(String recorded, String tenant) {
        String name = recorded.split(" \\(", 2)[0];
        return name.startsWith(tenant + "/") ? name.substring(tenant.length() + 1) : name;
    }

    private static String afterLast(char separator, String text) {
        return text.substring(text.lastIndexOf(separator) + 1);
    }
}
