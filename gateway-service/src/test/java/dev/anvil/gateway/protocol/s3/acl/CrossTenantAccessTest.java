package dev.anvil.gateway.protocol.s3.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.protocol.s3.OperationPermission;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.ShortPolicy;
import dev.anvil.policy.EffectivePermissions;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Callers of another tenant and anonymous callers have no access in any operation unless the owner grants it. */
class CrossTenantAccessTest {
    private static final Caller.User OWNER = MemoryGateway.user("acme", new ShortPolicy("*", "*"));
    private static final Caller.User OTHER_TENANT = MemoryGateway.user("globex", new ShortPolicy("*", "*"));
    private static final Caller ANONYMOUS = new Caller.Anonymous();

    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createBucketWithAnObject() {
        gateway.as(OWNER);
        gateway.send("PUT", "/photos");
        gateway.send("PUT", "/photos/cat", "meow");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @ParameterizedTest
    @EnumSource(S3Operation.class)
    void everyOperationDeclaresItsPermission(S3Operation operation) {
        OperationPermission permission = operation.permission();
        boolean free = Set.of(S3Operation.PREFLIGHT_BUCKET, S3Operation.PREFLIGHT_OBJECT)
                .contains(operation);
        assertThat(permission.action().isEmpty()).isEqualTo(free);
        assertThat(permission.policyAction()).startsWith("s3:").doesNotContain(" ");
        assertThat(permission.versionPolicyAction()).startsWith("s3:");
    }

    @ParameterizedTest
    @EnumSource(S3Operation.class)
    void otherTenantsCannotUseAPrivateBucket(S3Operation operation) {
        switch (operation.level()) {
            case BUCKET, OBJECT -> {
                for (Caller caller : new Caller[] {OTHER_TENANT, ANONYMOUS}) {
                    gateway.as(caller);
                    Reply reply = gateway.perform(operation, "/photos", "/photos/cat");
                    if (operation.permission().action().isPresent()) {
                        assertThat(reply.status())
                                .as("%s by %s", operation, caller)
                                .isIn(refusals(operation));
                        assertThat(reply.text()).doesNotContain("meow").doesNotContainPattern("\\bcat\\b");
                    }
                }
                gateway.as(OWNER);
                assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo("meow");
            }
            case ACCOUNT, NEW_BUCKET ->
                assertThat(operation)
                        .isIn(EnumSet.of(
                                S3Operation.LIST_BUCKETS,
                                S3Operation.CREATE_BUCKET,
                                S3Operation.ACCOUNT_HISTORY,
                                S3Operation.LISTEN_ACCOUNT_NOTIFICATION));
        }
    }

    /**
     * The bucket and key of a form upload are known only after the form is read. Other content is refused as an invalid
     * form.
     */
    private static Integer[] refusals(S3Operation operation) {
        return operation == S3Operation.POST_OBJECT ? new Integer[] {400, 403, 411, 412} : new Integer[] {403};
    }

    @Test
    void anonymousCallersHaveNoBuckets() {
        gateway.as(ANONYMOUS);
        assertThat(gateway.send("GET", "/").code()).isEqualTo("AccessDenied");
        assertThat(gateway.send("POST", "/?anvil-history=ListDeletedBuckets").code())
                .isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/new").code()).isEqualTo("AccessDenied");
    }

    @Test
    void policyGrantsItsActionsOnly() {
        gateway.send("PUT", "/photos?policy", policy("Allow", "*", "s3:GetObject", "photos/c*"));
        gateway.send("PUT", "/photos/dog", "woof");
        for (Caller caller : new Caller[] {OTHER_TENANT, ANONYMOUS}) {
            gateway.as(caller);
            assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo("meow");
            assertThat(gateway.send("GET", "/photos/dog").status()).isEqualTo(403);
            assertThat(gateway.send("GET", "/photos/cat?tagging").status()).isEqualTo(403);
            assertThat(gateway.send("GET", "/photos").status()).isEqualTo(403);
            assertThat(gateway.send("PUT", "/photos/cat", "bark").status()).isEqualTo(403);
        }
        gateway.as(MemoryGateway.user("globex", new ShortPolicy("object:read", "other/*")));
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(403);
    }

    @Test
    void onlyTheRootUserCanChangeAPolicyThatDeniesIt() {
        gateway.send("PUT", "/photos?policy", policy("Deny", "*", "s3:*", "*"));
        for (Caller denied : new Caller[] {OWNER, asRoot(OTHER_TENANT)}) {
            gateway.as(denied);
            assertThat(gateway.send("GET", "/photos?policy").status()).isEqualTo(403);
            assertThat(gateway.send("DELETE", "/photos?policy").status()).isEqualTo(403);
            assertThat(gateway.send("PUT", "/photos?policy", policy("Allow", "*", "s3:*", "*"))
                            .status())
                    .isEqualTo(403);
        }

        gateway.as(asRoot(OWNER));
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(403);
        assertThat(gateway.send("GET", "/photos?acl").status()).isEqualTo(403);
        assertThat(gateway.send("GET", "/photos?policy").status()).isEqualTo(200);
        assertThat(gateway.send("DELETE", "/photos?policy").status()).isEqualTo(204);
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(200);
    }

    @Test
    void onlyCallersWhoAreLockedOutLearnTheWayOut() {
        String command = "anvil admin buckets delete-policy photos";
        gateway.send("PUT", "/photos?policy", policy("Deny", "*", "s3:ListBucket", "*"));
        assertThat(gateway.send("GET", "/photos").text()).contains("Denied").doesNotContain(command);

        gateway.send("PUT", "/photos?policy", policy("Deny", "*", "s3:*", "*"));
        // The console recognizes the beginning of the message.
        assertThat(gateway.send("GET", "/photos").text()).contains("Access Denied. The bucket policy", command);
        assertThat(gateway.send("DELETE", "/photos?policy").text()).contains(command);
        assertThat(gateway.send("GET", "/photos/cat").text()).contains("Denied").doesNotContain(command);

        Caller reader = MemoryGateway.user("acme", new ShortPolicy("object:list", "*"));
        for (Caller other : new Caller[] {reader, OTHER_TENANT, ANONYMOUS, asRoot(OWNER)}) {
            gateway.as(other);
            assertThat(gateway.send("GET", "/photos").text()).contains("Denied").doesNotContain(command);
        }
    }

    @Test
    void missingObjectIsReportedOnlyWithListPermission() {
        gateway.send("PUT", "/photos?policy", policy("Allow", "*", "s3:GetObject", "photos/*"));
        gateway.as(ANONYMOUS);
        assertThat(gateway.send("GET", "/photos/none").status()).isEqualTo(403);
        gateway.as(OWNER).send("PUT", "/photos?acl", "x-amz-acl", "public-read");
        gateway.as(ANONYMOUS);
        assertThat(gateway.send("GET", "/photos/none").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "object:read, *,         403",
        "object:*,    *,         404",
        "object:*,    photos/*,  404",
        "object:*,    photos/c*, 403",
    })
    void usersOfTheAccountNeedItToo(String action, String resource, int status) {
        gateway.as(MemoryGateway.user("acme", new ShortPolicy("object:read", "*"), new ShortPolicy(action, resource)));
        for (String method : List.of("GET", "HEAD")) {
            assertThat(gateway.send(method, "/photos/none").status()).isEqualTo(status);
            assertThat(gateway.send(method, "/photos/cat").status()).isEqualTo(200);
        }
    }

    @Test
    void anonymousCallersCannotCreateOwnedResources() {
        gateway.send("PUT", "/photos?policy", policy("Allow", "*", "s3:*", "photos/*"));
        gateway.send("PUT", "/photos?acl", "x-amz-acl", "public-read-write");
        gateway.as(ANONYMOUS);
        assertThat(gateway.send("PUT", "/photos/free", "x").status()).isEqualTo(200);
        assertThat(gateway.send("POST", "/photos/large?uploads").code()).isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "/photos/free")
                        .code())
                .isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/photos/free?acl", "x-amz-acl", "private")
                        .code())
                .isEqualTo("AccessDenied");
    }

    @Test
    void refusesAmbiguousAccessControlLists() {
        assertThat(gateway.send("PUT", "/photos?acl", "<AccessControlPolicy/>", "x-amz-acl", "private")
                        .code())
                .isEqualTo("UnexpectedContent");
    }

    @Test
    void accessControlListsGrantAccess() {
        assertThat(gateway.send("PUT", "/photos?acl", "x-amz-acl", "public-read-write")
                        .status())
                .isEqualTo(200);
        gateway.send("PUT", "/photos/dog", "woof", "x-amz-acl", "public-read");
        gateway.as(ANONYMOUS);
        assertThat(gateway.send("GET", "/photos").status()).isEqualTo(200);
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(403);
        assertThat(gateway.send("GET", "/photos/dog").text()).isEqualTo("woof");
        assertThat(gateway.send("PUT", "/photos/anonymous", "x").status()).isEqualTo(200);
        gateway.as(OWNER);
        assertThat(gateway.send("GET", "/photos/anonymous").status()).isEqualTo(200);
    }

    @Test
    void objectBelongsToItsWriter() {
        gateway.send("PUT", "/photos?acl", "x-amz-acl", "public-read-write");
        gateway.as(OTHER_TENANT).send("PUT", "/photos/theirs", "secret");
        gateway.as(OTHER_TENANT).send("PUT", "/photos/shared", "x", "x-amz-acl", "bucket-owner-full-control");
        assertThat(gateway.send("GET", "/photos/theirs").text()).isEqualTo("secret");
        gateway.as(OWNER);
        assertThat(gateway.send("GET", "/photos/theirs").status()).isEqualTo(403);
        assertThat(gateway.send("GET", "/photos/theirs?acl").status()).isEqualTo(403);
        assertThat(gateway.send("GET", "/photos/shared").status()).isEqualTo(200);
        gateway.send("PUT", "/photos?acl", "x-amz-acl", "private");
        gateway.send(
                "PUT",
                "/photos?ownershipControls",
                "<OwnershipControls><Rule><ObjectOwnership>BucketOwnerEnforced</ObjectOwnership></Rule></OwnershipControls>");
        assertThat(gateway.send("GET", "/photos/theirs").text()).isEqualTo("secret");
        assertThat(gateway.send("PUT", "/photos/cat?acl", "x-amz-acl", "private")
                        .code())
                .isEqualTo("AccessControlListNotSupported");
        gateway.as(OTHER_TENANT);
        assertThat(gateway.send("GET", "/photos/theirs").status()).isEqualTo(403);
    }

    @Test
    void publicAccessBlockOverridesPublicGrants() {
        gateway.send("PUT", "/photos?acl", "x-amz-acl", "public-read");
        gateway.send("PUT", "/photos?policy", policy("Allow", "*", "s3:GetObject", "photos/*"));
        gateway.send(
                "PUT",
                "/photos?publicAccessBlock",
                "<PublicAccessBlockConfiguration><BlockPublicAcls>true</BlockPublicAcls><IgnorePublicAcls>true</IgnorePublicAcls>"
                        + "<BlockPublicPolicy>true</BlockPublicPolicy><RestrictPublicBuckets>true</RestrictPublicBuckets>"
                        + "</PublicAccessBlockConfiguration>");
        assertThat(gateway.send("PUT", "/photos/a", "x", "x-amz-acl", "public-read")
                        .code())
                .isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/photos?policy", policy("Allow", "*", "s3:GetObject", "photos/*"))
                        .code())
                .isEqualTo("AccessDenied");
        assertThat(gateway.send("GET", "/photos?policyStatus").element("IsPublic"))
                .isEqualTo("false");
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(200);
        gateway.as(ANONYMOUS);
        assertThat(gateway.send("GET", "/photos").status()).isEqualTo(403);
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(403);
    }

    @Test
    void delayedAccessControlListDoesNotApplyToAnObjectThatAnotherTenantWrote() {
        gateway.send("PUT", "/photos?acl", "x-amz-acl", "public-read-write");
        gateway.as(OTHER_TENANT).send("PUT", "/photos/report", "draft");
        gateway.beforeNextBody(() -> gateway.as(OWNER).send("PUT", "/photos/report", "secret"));
        assertThat(gateway.as(OTHER_TENANT)
                        .send("PUT", "/photos/report?acl", fullControlOf(OTHER_TENANT))
                        .code())
                .isEqualTo("SlowDown");
        assertThat(gateway.as(OTHER_TENANT).send("GET", "/photos/report").status())
                .isEqualTo(403);
        assertThat(gateway.as(OWNER).send("GET", "/photos/report").text()).isEqualTo("secret");
    }

    @Test
    void delayedSettingDoesNotApplyToABucketThatAnotherTenantCreated() {
        gateway.as(OTHER_TENANT).send("PUT", "/backups");
        gateway.beforeNextBody(() -> {
            gateway.as(OTHER_TENANT).send("DELETE", "/backups");
            gateway.as(OWNER).send("PUT", "/backups");
        });
        assertThat(gateway.as(OTHER_TENANT)
                        .send("PUT", "/backups?acl", fullControlOf(OTHER_TENANT))
                        .code())
                .isEqualTo("NoSuchBucket");
        assertThat(gateway.as(OTHER_TENANT).send("GET", "/backups").status()).isEqualTo(403);
    }

    private static String fullControlOf(Caller.User user) {
        String id = user.tenant().canonicalId();
        return "<AccessControlPolicy><Owner><ID>" + id + "</ID></Owner><AccessControlList><Grant>"
                + "<Grantee xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=\"CanonicalUser\"><ID>"
                + id
                + "</ID></Grantee><Permission>FULL_CONTROL</Permission></Grant></AccessControlList></AccessControlPolicy>";
    }

    @Test
    void refusesGrantsToUnknownTenants() {
        String grants = "<AccessControlPolicy><Owner><ID>" + OWNER.tenant().canonicalId()
                + "</ID></Owner><AccessControlList><Grant><Grantee xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\""
                + " xsi:type=\"AmazonCustomerByEmail\"><EmailAddress>%s</EmailAddress></Grantee>"
                + "<Permission>READ</Permission></Grant></AccessControlList></AccessControlPolicy>";
        assertThat(gateway.send("PUT", "/photos/cat?acl", grants.formatted("nobody@example.org"))
                        .code())
                .isEqualTo("UnresolvableGrantByEmailAddress");
        assertThat(gateway.send("PUT", "/photos/cat?acl", "x-amz-grant-read", "id=" + "f".repeat(64))
                        .code())
                .isEqualTo("InvalidArgument");
        assertThat(gateway.send("PUT", "/photos/cat?acl", grants.formatted("globex@example.org"))
                        .status())
                .isEqualTo(200);
        assertThat(gateway.as(OTHER_TENANT).send("GET", "/photos/cat").text()).isEqualTo("meow");
        assertThat(gateway.as(ANONYMOUS).send("GET", "/photos/cat").status()).isEqualTo(403);
    }

    @Test
    void malformedPolicyIsRefusedWithAnExplanation() {
        Reply reply = gateway.send("PUT", "/photos?policy", policy("Allow", "*", "s3:GetObject", "videos/*"));
        assertThat(reply.code()).isEqualTo("MalformedPolicy");
        assertThat(gateway.send("GET", "/photos?policy").code()).isEqualTo("NoSuchBucketPolicy");
    }

    @Test
    void policyConditionsUseObjectTags() {
        gateway.send(
                "PUT",
                "/photos?policy",
                policy("Allow", "*", "s3:GetObject", "photos/*")
                        .replace(
                                "\"Effect\"",
                                "\"Condition\":{\"StringEquals\":{\"s3:ExistingObjectTag/open\":\"yes\"}},\"Effect\""));
        gateway.send("PUT", "/photos/dog", "woof", "x-amz-tagging", "open=yes");
        gateway.as(ANONYMOUS);
        assertThat(gateway.send("GET", "/photos/dog").text()).isEqualTo("woof");
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(403);
    }

    @Test
    void policyConditionsUseTheTagsInTheBody() {
        gateway.send(
                "PUT",
                "/photos?policy",
                policy("Deny", "*", "s3:PutObjectTagging", "photos/*")
                        .replace(
                                "\"Effect\"",
                                "\"Condition\":{\"StringEquals\":{\"s3:RequestObjectTag/open\":\"yes\"}},\"Effect\""));
        String tagging = "<Tagging><TagSet><Tag><Key>open</Key><Value>%s</Value></Tag></TagSet></Tagging>";
        assertThat(gateway.send("PUT", "/photos/cat?tagging", tagging.formatted("yes"))
                        .code())
                .isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/photos/cat?tagging", tagging.formatted("yes"), "x-amz-tagging", "open=no")
                        .code())
                .isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/photos/cat?tagging", tagging.formatted("no"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void policyCanAllowCertainTagsOnly() {
        gateway.send(
                "PUT",
                "/photos?policy",
                policy("Allow", "*", "s3:PutObjectTagging", "photos/*")
                        .replace(
                                "\"Effect\"",
                                "\"Condition\":{\"StringEquals\":{\"s3:RequestObjectTag/open\":\"yes\"}},\"Effect\""));
        String tagging = "<Tagging><TagSet><Tag><Key>open</Key><Value>%s</Value></Tag></TagSet></Tagging>";
        gateway.as(OTHER_TENANT);
        assertThat(gateway.send("PUT", "/photos/cat?tagging", tagging.formatted("yes"))
                        .status())
                .isEqualTo(200);
        assertThat(gateway.send("PUT", "/photos/cat?tagging", tagging.formatted("no"), "x-amz-tagging", "open=yes")
                        .code())
                .isEqualTo("AccessDenied");
    }

    @ParameterizedTest
    @CsvSource({
        "retention,  StringEquals,       mode,                     COMPLIANCE",
        "retention,  DateGreaterThan,    retain-until-date,        2100-01-01T00:00:00Z",
        "retention,  NumericGreaterThan, remaining-retention-days, 10",
        "legal-hold, StringEquals,       legal-hold,               ON"
    })
    void conditionsSeeTheLockOfTheDocumentAndNotThatOfHeaders(
            String setting, String operator, String key, String value) {
        gateway.send("PUT", "/locked", "x-amz-bucket-object-lock-enabled", "true");
        gateway.send("PUT", "/locked/cat", "meow");
        String path = "/locked/cat?" + setting;
        boolean hold = setting.equals("legal-hold");
        String far = "2200-01-01T00:00:00Z";
        String matching = hold ? legalHold("ON") : retention("COMPLIANCE", far);
        String other = hold
                ? legalHold("OFF")
                : retention(
                        "GOVERNANCE",
                        gateway.clock.instant().plus(Duration.ofDays(10)).toString());
        String condition =
                "\"Condition\":{\"%s\":{\"s3:object-lock-%s\":\"%s\"}},\"Effect\"".formatted(operator, key, value);

        gateway.send(
                "PUT",
                "/locked?policy",
                policy("Deny", "*", "s3:Put*", "locked/*").replace("\"Effect\"", condition));
        assertThat(gateway.send("PUT", path, matching).status()).isEqualTo(403);
        assertThat(gateway.send("PUT", path, other).status()).isEqualTo(200);

        gateway.send("PUT", "/locked/cat", "a version without a lock");
        gateway.send(
                "PUT",
                "/locked?policy",
                policy("Allow", "*", "s3:Put*", "locked/*").replace("\"Effect\"", condition));
        gateway.as(OTHER_TENANT);
        String header = "x-amz-object-lock-";
        assertThat(gateway.send(
                                "PUT",
                                path,
                                other,
                                header + "mode",
                                "COMPLIANCE",
                                header + "retain-until-date",
                                far,
                                header + "legal-hold",
                                "ON")
                        .status())
                .isEqualTo(403);
        assertThat(gateway.send("PUT", path, matching).status()).isEqualTo(200);
    }

    private static String retention(String mode, String until) {
        return "<Retention><Mode>" + mode + "</Mode><RetainUntilDate>" + until + "</RetainUntilDate></Retention>";
    }

    private static String legalHold(String status) {
        return "<LegalHold><Status>" + status + "</Status></LegalHold>";
    }

    private static String policy(String effect, String principal, String action, String resource) {
        String arn = resource.equals("*") ? "*" : "arn:aws:s3:::" + resource;
        return """
                {"Version":"2012-10-17","Statement":[{"Effect":"%s","Principal":"%s","Action":"%s","Resource":"%s"}]}""".formatted(effect, principal, action, arn);
    }

    private static Caller asRoot(Caller caller) {
        Caller.User user = (Caller.User) caller;
        return new Caller.User(
                user.id(),
                user.name(),
                user.tenant(),
                user.accessKeyId(),
                user.arn(),
                user.userId(),
                true,
                EffectivePermissions.ROOT,
                user.principal(),
                user.tags(),
                null,
                null);
    }
}
