package dev.anvil.gateway.protocol.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.anvil.api.v1.Author;
import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BranchCredentials;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.CreateBranchResponse;
import dev.anvil.api.v1.FindRequest;
import dev.anvil.api.v1.FindResponse;
import dev.anvil.api.v1.FoundObject;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.api.v1.PurgeObjectRequest;
import dev.anvil.api.v1.RestoreRequest;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.memory.LargeMemory;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.AuthorizingBucketLookup;
import dev.anvil.gateway.protocol.sts.BranchCredentialIssuer;
import dev.anvil.gateway.security.admission.ListingLimiter;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.metadata.v1.SearchRequest;
import dev.anvil.metadata.v1.SearchResponse;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.UserId;
import dev.anvil.policy.ConditionContext;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.ProtoTimestamps;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No call on the history reaches objects that the caller could not read, write or delete directly. */
class HistoryApiTest {
    private static final Tenant ACME = MemoryGateway.user("acme").tenant();
    private static final String ALLOW_ALL = statement("Allow", "s3:*", "*");

    private final MemoryGateway gateway = new MemoryGateway();
    private final Map<String, Credential> credentials = new HashMap<>();
    private final SessionTokenCodec tokens =
            new SessionTokenCodec(List.of("0123456789abcdef"), gateway.clock, LargeMemory.account());
    private final AccessKeyResolver keys =
            new AccessKeyResolver(id -> Optional.ofNullable(credentials.get(id)), _ -> Optional.empty(), tokens);
    private final RecordingMetadata metadata = new RecordingMetadata();
    private final HistoryApi methods = new HistoryApi(
            metadata,
            new AuthorizingBucketLookup(gateway.buckets, gateway.part(Authorizer.class), MemoryGateway.REGION),
            gateway.part(Authorizer.class),
            new InvalidationListeners(List.of()),
            new BranchCredentialIssuer(tokens, gateway.clock),
            gateway.clock,
            gateway.part(ListingLimiter.class),
            new ObjectSearch(
                    metadata,
                    new AuthorizingBucketLookup(gateway.buckets, gateway.part(Authorizer.class), MemoryGateway.REGION),
                    gateway.part(Authorizer.class),
                    tokens,
                    gateway.clock));

    @BeforeEach
    void createBuckets() {
        // The metadata service of this test creates no buckets, so the branch exists from the beginning.
        List.of("/photos", "/draft", "/other").forEach(bucket -> gateway.send("PUT", bucket));
        metadata.responses.put(
                "GetHistory",
                History.newBuilder()
                        .setRetention(com.google.protobuf.Duration.newBuilder().setSeconds(3_600))
                        .setBranch(Branch.newBuilder().setBaseBucket("photos"))
                        .setHistoryBytes(7)
                        .addChanges(BucketChange.newBuilder()
                                .setChangeId("a")
                                .setPrefix("alice/")
                                .setAuthor(Author.newBuilder()
                                        .setId(user("acme").user().author().id())))
                        .addChanges(BucketChange.newBuilder().setChangeId("b").setPrefix("bob/"))
                        .addChanges(
                                BucketChange.newBuilder().setChangeId("merge").setKind(BucketChange.Kind.MERGE))
                        .build());
        metadata.responses.put(
                "CreateBranch",
                CreateBranchResponse.newBuilder()
                        .setBranch(Branch.newBuilder()
                                .setName("draft")
                                .setExpires(ProtoTimestamps.message(MemoryGateway.START.plusSeconds(3_600))))
                        .build());
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void readingTheHistoryCountsAsAListing() {
        ApiCaller caller = user("acme", "*|*");
        gateway.duringListingsOf(caller.user().id(), () -> {
            for (String method : List.of("GetHistory", "Diff", "ListSnapshots")) {
                assertThatThrownBy(() -> call(caller, method, "bucket: 'photos'"))
                        .hasMessageContaining("Too many of your listings");
            }
            call(caller, "CreateSnapshot", "bucket: 'photos'");
        });
    }

    @Test
    void onlyTheOwnerWithPermissionsCanCallAnyMethod() {
        assertThat(methods.all())
                .hasSameSizeAs(HistoryServiceGrpc.getServiceDescriptor().getMethods());
        for (HistoryApi.HistoryMethod<?, ?> method : methods.all()) {
            String name = Objects.requireNonNull(method.descriptor().getBareMethodName());
            String request = switch (name) {
                case "ListDeletedBuckets" -> "";
                case "CreateBranch" -> "bucket: 'photos' branch: 'draft'";
                case "CancelChange" -> "bucket: 'photos' change_id: 'merge'";
                case "PurgeObject", "ListEdits" -> "bucket: 'photos' key: 'cat'";
                default -> "bucket: 'photos'";
            };
            assertThat(allows(user("acme", "*|*"), name, request)).as(name).isTrue();
            assertThat(allows(user("acme", "object:read|*", "object:write|*", "object:delete|*"), name, request))
                    .as(name)
                    .isFalse();
            if (!List.of("ListDeletedBuckets", "UndeleteBucket").contains(name)) {
                assertThat(allows(user("globex", "*|*"), name, request))
                        .as(name)
                        .isFalse();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            s3:*                   | Restore            | false | bucket: 'photos'
            s3:*                   | Restore            | false | bucket: 'photos' prefix: 'sec'
            s3:*                   | Restore            | false | bucket: 'photos' prefix: 'secret/a' single_key: true
            s3:*                   | Restore            | true  | bucket: 'photos' prefix: 'sec' single_key: true
            s3:*                   | Restore            | true  | bucket: 'photos' prefix: 'open/'
            s3:GetObject           | Restore            | false | bucket: 'photos' target_bucket: 'other'
            s3:PutObject           | Restore            | true  | bucket: 'photos' target_bucket: 'other'
            s3:PutObject           | Restore            | false | bucket: 'other' target_bucket: 'photos'
            s3:DeleteObject        | Restore            | false | bucket: 'photos'
            s3:PutObjectAcl        | Restore            | true  | bucket: 'photos'
            s3:DeleteObject        | Undo               | false | bucket: 'photos' by: 'job'
            s3:PutObject           | Undo               | false | bucket: 'photos' by: 'job'
            s3:PutObjectAcl        | Undo               | true  | bucket: 'photos' by: 'job'
            s3:*                   | Undo               | true  | bucket: 'photos' by: 'job' prefix: 'open/'
            s3:*                   | Undo               | false | bucket: 'photos' by: 'job' options {dry_run: true}
            s3:GetObjectHistory    | Diff               | false | bucket: 'other' other_bucket: 'photos' other_at: 'a'
            s3:GetObjectHistory    | ListBursts         | false | bucket: 'photos'
            s3:GetObjectHistory    | ListEdits          | false | bucket: 'photos' key: 'secret/a'
            s3:PutObjectAcl        | Undelete           | true  | bucket: 'photos'
            s3:PutObjectAcl        | Restore            | true  | bucket: 'other' target_bucket: 'photos'
            s3:DeleteObject        | Undelete           | true  | bucket: 'photos'
            s3:PutObject           | Undelete           | false | bucket: 'photos'
            s3:GetObjectHistory    | Undelete           | false | bucket: 'photos'
            s3:*                   | Undelete           | false | bucket: 'photos' prefix: 'secret/' options {dry_run: true}
            s3:*                   | Diff               | false | bucket: 'other' other_bucket: 'photos' other_at: 'a' prefix: 'secret/'
            s3:GetObject           | CreateBranch       | false | bucket: 'photos' branch: 'draft'
            s3:GetObjectTagging    | CreateBranch       | false | bucket: 'photos' branch: 'draft'
            s3:GetObjectAcl        | CreateBranch       | false | bucket: 'photos' branch: 'draft'
            s3:GetObjectHistory    | CreateBranch       | false | bucket: 'photos' branch: 'draft' at: 'daily'
            s3:PutObject           | CreateBranch       | true  | bucket: 'photos' branch: 'draft'
            s3:PutObject           | Merge              | false | bucket: 'draft'
            s3:DeleteObject        | Merge              | false | bucket: 'draft' target_bucket: 'photos'
            s3:GetObject           | Merge              | false | bucket: 'photos' target_bucket: 'other'
            s3:DeleteObjectVersion | PurgeObject        | false | bucket: 'photos' key: 'secret/a'
            s3:DeleteObjectVersion | PurgeObject        | true  | bucket: 'photos' key: 'open/a'
            s3:DeleteObject        | DeleteSnapshot     | false | bucket: 'photos'
            s3:DeleteObject        | DeleteBranch       | false | bucket: 'photos'
            s3:DeleteObject        | PutHistorySettings | false | bucket: 'photos' retention {seconds: 60}
            s3:DeleteObject        | PutHistorySettings | false | bucket: 'photos' default_retention: true
            s3:DeleteObject        | PutHistorySettings | true  | bucket: 'photos' retention {seconds: 86400}
            """)
    void denialForSomeKeysAppliesInEveryKindOfPolicy(String action, String method, boolean allowed, String request) {
        String denial = statement("Deny", action, "photos/secret/*");
        String policy = policy(ALLOW_ALL, denial);
        String all = policy(ALLOW_ALL);

        assertThat(allows(user(policy, null, null), method, request))
                .as("identity")
                .isEqualTo(allowed);
        assertThat(allows(user(all, policy, null), method, request))
                .as("boundary")
                .isEqualTo(allowed);
        assertThat(allows(user(all, null, policy), method, request))
                .as("access key")
                .isEqualTo(allowed);
        assertThat(allows(user(all, null, null), method, request))
                .as("no denial")
                .isTrue();
        putBucketPolicy(denial);
        assertThat(allows(user(all, null, null), method, request)).as("bucket").isEqualTo(allowed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Resource':'arn:aws:s3:::photos/one-key'",
                "'Resource':'arn:aws:s3:::photos/*.pem'",
                "'Resource':'arn:aws:s3:::photos/*/priv?te/*'",
                "'Resource':'arn:aws:s3:::photos/${aws:username}/*'",
                "'NotResource':'arn:aws:s3:::photos/open/*'",
                "'Resource':'arn:aws:s3:::photos/*','Condition':{'Null':{'s3:ExistingObjectTag/secret':'false'}}"
            })
    void denialThatMayHideAKeyPreventsEveryCopyIntoAnotherBucket(String scope) {
        for (Map.Entry<String, String> copy : List.of(
                Map.entry("CreateBranch", "bucket: 'photos' branch: 'draft'"),
                Map.entry("Restore", "bucket: 'photos' target_bucket: 'other'"),
                Map.entry("Merge", "bucket: 'photos' target_bucket: 'other'"))) {
            requireDenialOf("s3:GetObject", scope, copy.getKey(), copy.getValue());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Resource':'arn:aws:s3:::photos/one-key'",
                "'Resource':'arn:aws:s3:::photos/*.pem'",
                "'NotResource':'arn:aws:s3:::photos/open/*'"
            })
    void denialThatMayProtectAKeyPreventsMergesAndRestores(String scope) {
        for (String action : List.of("s3:PutObject", "s3:DeleteObject")) {
            requireDenialOf(action, scope, "Merge", "bucket: 'draft' overwrite: true");
            requireDenialOf(action, scope, "Restore", "bucket: 'photos'");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Find         | bucket: 'photos' sum_depth: 0
            Diff         | bucket: 'photos' at: 'daily'
            Diff         | bucket: 'other' other_bucket: 'photos'
            Merge        | bucket: 'draft' options {dry_run: true}
            Restore      | bucket: 'photos' options {dry_run: true}
            Restore      | bucket: 'photos' target_bucket: 'other'
            Undo         | bucket: 'photos' by: 'job'
            ListBursts   | bucket: 'photos'
            Undelete     | bucket: 'photos' options {dry_run: true}
            CreateBranch | bucket: 'photos' branch: 'draft'
            """)
    void callerThatMayListOnlyAPrefixLearnsNoOtherKeys(String method, String request) {
        requireDenialOf(
                "s3:ListBucket",
                "'Resource':'arn:aws:s3:::photos','Condition':{'StringNotLike':{'s3:prefix':'open/*'}}",
                method,
                request);
    }

    /** The call is allowed without the denial, and refused with it in the user's policy or in that of the bucket. */
    private void requireDenialOf(String action, String scope, String method, String request) {
        String denial = ("{'Effect':'Deny','Action':'" + action + "'," + scope + "}").replace('\'', '"');
        ApiCaller unrestricted = user(policy(ALLOW_ALL), null, null);
        gateway.send("DELETE", "/photos?policy");
        assertThat(allows(unrestricted, method, request)).as(method).isTrue();

        assertThat(allows(user(policy(ALLOW_ALL, denial), null, null), method, request))
                .as("%s with the denial in the user's policy", method)
                .isFalse();
        putBucketPolicy(denial);
        assertThat(allows(unrestricted, method, request))
                .as("%s with the denial in the bucket policy", method)
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Restore            | true  | prefix: 'alice/'
            Restore            | true  | prefix: 'alice/2026/' options {dry_run: true}
            Undelete           | true  | prefix: 'alice/a' single_key: true
            GetChange          | true  | change_id: 'a'
            CancelChange       | true  | change_id: 'a'
            CancelChange       | false | change_id: 'b'
            CancelChange       | false | change_id: 'merge'
            ListSnapshots      | true  | ""
            Restore            | false | prefix: 'alice'
            Undelete           | false | ""
            Undelete           | false | options {dry_run: true}
            Diff               | false | at: 'daily'
            CreateBranch       | false | branch: 'draft'
            PurgeObject        | false | key: 'alice/a'
            PutHistorySettings | false | retention {}
            DeleteSnapshot     | false | name: 'daily'
            """)
    void callerWithAPrefixRestoresOnlyThere(String method, boolean allowed, String request) {
        assertThat(allows(user("acme", "object:*|photos/alice/*"), method, "bucket: 'photos' " + request))
                .isEqualTo(allowed);
    }

    @Test
    void aWriterCannotCancelTheChangeOfAnotherAuthor() {
        String request = "bucket: 'photos' change_id: 'b'";

        assertThat(allows(user("acme", "object:*|*"), "CancelChange", request)).isFalse();
        assertThat(allows(user("acme", "*|*"), "CancelChange", request)).isTrue();
    }

    @Test
    void callerWithAPrefixSeesOnlyItsChanges() {
        History history = (History) call(user("acme", "object:*|photos/alice/*"), "GetHistory", "bucket: 'photos'");

        assertThat(history.getChangesList()).extracting(BucketChange::getPrefix).containsExactly("alice/");
        assertThat(history.getHistoryBytes()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "s3:GetObject, s3:ExistingObjectTag/secret",
        "s3:PutObject, s3:RequestObjectTag/open",
        "s3:PutObject, s3:x-amz-acl"
    })
    void denialThatDependsOnObjectsAppliesToAll(String action, String key) {
        putBucketPolicy(statement("Deny", action, "photos/*")
                .replace("{", "{\"Condition\":{\"StringEquals\":{\"" + key + "\":\"yes\"}},"));

        assertThat(allows(user("acme", "*|*"), "Restore", "bucket: 'photos'")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            s3:GetObject        | photos/secret/* | ""
            s3:GetObject        | photos/secret/a | prefix: 'secret/a'
            s3:GetObject        | photos/s*/a     | sum_depth: 1
            s3:GetObjectTagging | photos/secret/* | filter {tags {name: 'level'}}
            s3:GetObjectHistory | photos/secret/* | at: 'daily'
            s3:GetObjectHistory | photos/secret/* | filter {deleted: true}
            s3:GetObjectHistory | photos/secret/* | filter {author: 'bob'}
            """)
    void searchAnswersAsIfHiddenObjectsDidNotExist(String action, String resource, String request) {
        ApiCaller caller = user(policy(ALLOW_ALL, statement("Deny", action, resource)), null, null);

        FindResponse without = find(caller, request, "open/a");

        assertThat(without.getSearched()).isOne();
        assertThat(find(caller, request, "open/a", "secret/a")).isEqualTo(without);
        assertThat(((SearchRequest) metadata.requests.getLast()).getEachObject())
                .isTrue();
    }

    @Test
    void searchIsAuthorizedByPresentTagsAndNeverByFormerOnes() {
        putBucketPolicy(statement("Deny", "s3:GetObject", "photos/*")
                .replace("{", "{\"Condition\":{\"StringEquals\":{\"s3:ExistingObjectTag/level\":\"secret/\"}},"));
        ApiCaller caller = user("acme", "*|*");

        assertThat(find(caller, "", "open/a", "secret/a").getObjectsList())
                .extracting(FoundObject::getKey)
                .containsExactly("open/a");
        assertThat(find(caller, "at: 'daily'", "open/a").getObjectsList()).isEmpty();
    }

    @Test
    void pageTokenHidesItsKeyAndContinuesOnlyItsOwnSearch() {
        SearchTokenCodec codec = new SearchTokenCodec(tokens);
        FindRequest first = FindRequest.newBuilder().setBucket("photos").build();
        String key = "ä".repeat(512) + "\1";
        String token = codec.issue(first, key);

        assertThat(token).hasSameSizeAs(codec.issue(first, "a")).isNotEqualTo(codec.issue(first, key));
        assertThat(codec.fromKey(first.toBuilder().setPageToken(token).build())).isEqualTo(key);
        assertThatThrownBy(() -> codec.fromKey(
                        first.toBuilder().setPageToken(token).setPrefix("a").build()))
                .hasMessageContaining("page token");
    }

    /** The catalogue finds these keys, each with its folder as a tag. */
    private FindResponse find(ApiCaller caller, String request, String... found) {
        SearchResponse.Builder page = SearchResponse.newBuilder().setSearched(found.length);
        for (String key : found) {
            String folder = key.substring(0, key.indexOf('/') + 1);
            page.addCandidatesBuilder()
                    .setObject(FoundObject.newBuilder().setKey(key).setSize(3))
                    .setMatches(1)
                    .setFolderLength(folder.length())
                    .putTags("level", folder);
        }
        metadata.responses.put("Find", page.build());
        return (FindResponse) call(caller, "Find", "bucket: 'photos' " + request);
    }

    @Test
    void publicPolicyDoesNotOpenTheHistory() {
        putBucketPolicy(statement("Allow", "s3:*", "photos/*"));

        assertThat(allows(user("acme"), "Undelete", "bucket: 'photos'")).isFalse();
    }

    @Test
    void branchOfABucketWithOtherWritersNeedsThePermissionToTakeOverTheirObjects() {
        ApiCaller caller = user("acme", "object:*|*", "bucket:branch|*", "bucket:create|*");
        String request = "bucket: 'photos' branch: 'draft'";
        assertThat(allows(caller, "CreateBranch", request)).isTrue();

        gateway.send("PUT", "/photos?acl", "x-amz-acl", "public-read-write");

        assertThatThrownBy(() -> call(caller, "CreateBranch", request))
                .hasMessageContaining("s3:PutBucketOwnershipControls");
    }

    @ParameterizedTest
    @CsvSource({"photos/secret/*, 200", "*/secret/*, 403"})
    void denialCoversTheBranchOfAnotherUserOnlyIfItsResourceMatchesTheNameOfTheBranch(String resource, int status) {
        gateway.send("PUT", "/draft/secret/a", "as inherited from photos");
        ApiCaller restricted = user(policy(ALLOW_ALL, statement("Deny", "s3:GetObject", resource)), null, null);

        assertThat(allows(restricted, "CreateBranch", "bucket: 'photos' branch: 'draft'"))
                .isFalse();
        assertThat(gateway.as(restricted.user()).send("GET", "/draft/secret/a").status())
                .isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/photos--at-daily/", "/photos--at-20261224t180000z/"})
    void denialInThePolicyOfAUserAppliesToThePast(String past) {
        ApiCaller restricted =
                user(policy(ALLOW_ALL, statement("Deny", "s3:GetObject", "photos/secret/*")), null, null);
        gateway.as(restricted.user());

        // The catalogue of this test has no past, so a request that is authorized finds no bucket.
        assertThat(gateway.send("GET", past + "open/a").code()).isEqualTo("NoSuchBucket");
        assertThat(gateway.send("GET", past + "secret/a").code()).isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/other/a", "x-amz-copy-source", past + "secret/a")
                        .code())
                .isEqualTo("AccessDenied");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "retain_until {seconds: 4000000000}",
                "compliance_mode: true",
                "restrictions: NO_ACLS",
                "page_token: 'YQ'"
            })
    void optionsThatWouldHaveNoEffectAreRefused(String option) {
        assertThatThrownBy(() -> call(user("acme", "*|*"), "Restore", "bucket: 'photos' options {" + option + "}"))
                .hasMessageContaining("dry_run");
        assertThat(metadata.methods).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Undelete, bucket: \"photos\"",
        "Restore, bucket: \"other\" target_bucket: \"photos\"",
        "Merge, bucket: \"draft\" target_bucket: \"photos\""
    })
    void keepingTheEncryptionNeedsThePermissionToChangeItInTheTarget(String method, String request) {
        ApiCaller caller =
                user(policy(ALLOW_ALL, statement("Deny", "s3:PutEncryptionConfiguration", "photos")), null, null);

        assertThat(allows(caller, method, request)).isTrue();
        assertThatThrownBy(() -> call(caller, method, request + " options {keep_encryption: true}"))
                .hasMessageContaining("s3:PutEncryptionConfiguration");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Restore", "Undelete", "Undo"})
    void grantsReturnOnlyIfTheCallerMaySetThemForAllKeys(String method) {
        ApiCaller caller = user(policy(ALLOW_ALL, statement("Deny", "s3:PutObjectAcl", "photos/secret/*")), null, null);

        call(caller, method, "bucket: 'photos'");
        assertThat(metadata.requests.getLast().toString()).contains("NO_GRANTS");

        call(caller, method, "bucket: 'photos' prefix: 'open/'");
        assertThat(metadata.requests.getLast().toString()).doesNotContain("NO_GRANTS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Restore", "Undo"})
    void removalsCountUnlessTheCallerMayDismissAMassDeletion(String method) {
        ApiCaller caller = user(policy(ALLOW_ALL, statement("Deny", "s3:PutHistorySettings", "photos")), null, null);

        call(caller, method, "bucket: 'photos'");
        assertThat(metadata.requests.getLast().toString()).contains("NO_SILENT_REMOVALS");

        call(caller, method, "bucket: 'other'");
        assertThat(metadata.requests.getLast().toString()).doesNotContain("NO_SILENT_REMOVALS");
    }

    @Test
    void clientsCannotChooseTheirAuthor() {
        ApiCaller caller = user("acme", "*|*");
        call(caller, "PurgeObject", "bucket: 'photos' key: 'cat' author: '1:other:'");

        assertThat(((PurgeObjectRequest) metadata.requests.getLast()).getAuthor())
                .isEqualTo(caller.user().author().id());
        assertThatThrownBy(() -> call(caller, "Undo", "bucket: 'photos' options {author: '1:other:'}"))
                .hasMessageContaining("the only options");
    }

    @Test
    void gatewaySetsTheTenantAndTheRetention() {
        call(user("acme", "*|*"), "Restore", "bucket: 'photos' tenant_id: 'x'");
        RestoreRequest plain = (RestoreRequest) metadata.requests.getLast();
        assertThat(plain.getTenantId()).isEqualTo(ACME.id().toString());
        assertThat(plain.getOptions().hasRetainUntil()).isFalse();

        gateway.send("PUT", "/locked", "x-amz-bucket-object-lock-enabled", "true");
        gateway.send(
                "PUT",
                "/locked?object-lock",
                "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                        + "<Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>");
        call(user("acme", "*|*"), "Restore", "bucket: 'photos' target_bucket: 'locked'");
        RestoreRequest locked = (RestoreRequest) metadata.requests.getLast();
        assertThat(locked.getOptions().getComplianceMode()).isTrue();
        assertThat(locked.getOptions().getRetainUntil().getSeconds())
                .isEqualTo(MemoryGateway.START.getEpochSecond() + 86_400);
    }

    @Test
    void credentialsReachOnlyTheObjectsOfTheirBranch() {
        gateway.send("PUT", "/photos/cat", "meow");
        putBucketPolicy(statement("Allow", "s3:*", "photos/*"));
        BranchCredentials issued = ((CreateBranchResponse) call(
                        user("acme", "*|*"),
                        "CreateBranch",
                        "bucket: 'photos' branch: 'draft' credentials: true expires_after {seconds: 3600}"))
                .getCredentials();
        Caller.User agent =
                keys.find(issued.getAccessKeyId(), issued.getSessionToken()).owner();
        assertThat(issued.getExpires().getSeconds()).isEqualTo(MemoryGateway.START.getEpochSecond() + 3_600);
        assertThat(agent.author()).isEqualTo(user("acme", "*|*").user().author());

        gateway.as(agent);
        assertThat(gateway.send("PUT", "/draft/dog", "woof").status()).isEqualTo(200);
        assertThat(gateway.send("GET", "/draft").text()).contains("dog");
        assertThat(gateway.send("DELETE", "/draft/dog").status()).isEqualTo(204);
        for (String request : List.of("GET /photos/cat", "PUT /draft?policy", "DELETE /draft", "PUT /new", "GET /")) {
            assertThat(gateway.send(request.split(" ", -1)[0], request.split(" ", -1)[1])
                            .status())
                    .as(request)
                    .isEqualTo(403);
        }
        ApiCaller session = ApiCaller.ofSession(agent, issued.getAccessKeyId(), List.of(), keys, ConditionContext.NONE);
        assertThat(allows(session, "Merge", "bucket: 'draft' target_bucket: 'photos'"))
                .isFalse();
        assertThat(session.allows("iam:CreateAccessKey", "*")).isFalse();

        gateway.as(MemoryGateway.user("acme", new ShortPolicy("*", "*")));
        gateway.send("DELETE", "/draft");
        gateway.send("PUT", "/draft");
        assertThat(gateway.as(agent).send("PUT", "/draft/dog", "woof").status()).isEqualTo(403);
    }

    @Test
    void credentialsDoNotExceedTheScopesOfTheToken() {
        ApiCaller caller = new ApiCaller(
                MemoryGateway.credential("acme", "KEY", AdminRole.NONE, new ShortPolicy("*", "*")),
                "secret",
                List.of(
                        new ShortPolicy("bucket:*", "*"),
                        new ShortPolicy("object:read", "*"),
                        new ShortPolicy("object:list", "*")),
                keys,
                ConditionContext.NONE);
        String request = "bucket: 'photos' branch: 'draft' expires_after {seconds: 60}";

        assertThat(allows(caller, "CreateBranch", request)).isTrue();
        assertThat(allows(caller, "CreateBranch", request + " credentials: true"))
                .isFalse();
    }

    private void putBucketPolicy(String statement) {
        String document = policy(statement.replace("\"Effect\"", "\"Principal\":\"*\",\"Effect\""));
        assertThat(gateway.send("PUT", "/photos?policy", document).code()).isEmpty();
    }

    private static String statement(String effect, String action, String resource) {
        return """
                {"Effect":"%s","Action":"%s","Resource":"arn:aws:s3:::%s"}""".formatted(effect, action, resource);
    }

    private static String policy(String... statements) {
        return "{\"Statement\":[" + String.join(",", statements) + "]}";
    }

    private ApiCaller user(String tenant, String... grants) {
        return caller(MemoryGateway.credential(
                tenant,
                "KEY",
                AdminRole.NONE,
                List.of(grants).stream().map(ShortPolicy::parse).toArray(ShortPolicy[]::new)));
    }

    private ApiCaller user(String policy, @Nullable String boundary, @Nullable String accessKeyPolicy) {
        PrincipalPolicies policies = new PrincipalPolicies(List.of(new PrincipalPolicies.Named("p", policy)), boundary);
        IamUser iamUser =
                new IamUser("AIDA", "arn:aws:iam::" + ACME.accountId() + ":user/eve", false, policies, List.of());
        return caller(new Credential(
                UserId.create(),
                "eve",
                "EVE",
                "secret",
                ACME,
                List.of(),
                AdminRole.NONE,
                true,
                null,
                List.of(),
                iamUser,
                accessKeyPolicy));
    }

    private ApiCaller caller(Credential credential) {
        credentials.put(credential.clientId(), credential);
        return new ApiCaller(credential, "secret", List.of(), keys, ConditionContext.NONE);
    }

    private boolean allows(ApiCaller caller, String method, String request) {
        metadata.methods.clear();
        try {
            call(caller, method, request);
        } catch (ServiceFailure e) {
            assertThat(e.refusal()).as(e.message()).isEqualTo(RefusalReason.ACCESS_DENIED);
        }
        return metadata.methods.contains(method);
    }

    private Message call(ApiCaller caller, String method, String request) {
        return call(caller, methods.find(method).orElseThrow(), request);
    }

    private static Message call(ApiCaller caller, HistoryApi.HistoryMethod<?, ?> method, String request) {
        Message.Builder builder = method.emptyRequest().toBuilder();
        try {
            TextFormat.merge(request, builder);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(e);
        }
        return method.call(caller, builder.build());
    }

    /** Answers every call at once, by default with an empty message. */
    private static final class RecordingMetadata extends Channel {
        final Map<String, Message> responses = new HashMap<>();
        final List<String> methods = new ArrayList<>();
        final List<Object> requests = new ArrayList<>();

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            methods.add(Objects.requireNonNull(method.getBareMethodName()));
            PrototypeMarshaller<A> marshaller = (PrototypeMarshaller<A>) method.getResponseMarshaller();
            A prepared = marshaller.getMessageClass().cast(responses.get(method.getBareMethodName()));
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    listener.onMessage(prepared == null ? marshaller.getMessagePrototype() : prepared);
                    listener.onClose(Status.OK, new Metadata());
                }

                @Override
                public void sendMessage(Q request) {
                    requests.add(request);
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}
            };
        }

        @Override
        public String authority() {
            return "metadata";
        }
    }
}
