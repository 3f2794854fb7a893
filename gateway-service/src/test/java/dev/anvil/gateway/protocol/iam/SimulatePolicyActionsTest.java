package dev.anvil.gateway.protocol.iam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.TenantId;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatePolicyActionsTest {
    private static final Caller.User ADMIN = MemoryGateway.user("acme", new ShortPolicy("*", "*"));
    private static final String ARN = "arn:aws:iam::" + ADMIN.tenant().accountId() + ":";
    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");

    private final AccessKeyResolver keys = MemoryGateway.accessKeys(_ -> Optional.empty());
    private final Map<String, Bucket> buckets = new HashMap<>();
    private final SimulatePolicyActions simulation = new SimulatePolicyActions(
            new Users(),
            keys,
            new PolicySimulator(new Authorizer(), name -> Optional.ofNullable(buckets.get(name.value())), () -> NOW));

    private @Nullable String boundary;

    @ParameterizedTest
    @CsvSource({
        "s3:GetObject,         photos/cat, allowed,      readers,                               user",
        "s3:getobject,         photos/cat, allowed,      readers,                               user",
        "s3:GetObject,         music/song, allowed,      readers,                               user",
        "s3:PutObject,         photos/cat, implicitDeny, '',                                    ''",
        "s3:DeleteObject,      photos/cat, explicitDeny, BucketPolicy,                          resource",
        "s3:ListBucket,        photos,     allowed,      BucketPolicy,                          resource",
        "s3:DeleteBucket,      photos,     allowed,      removers,                  user",
        "s3:GetObjectTagging,  photos/cat, explicitDeny, arn:aws:iam::aws:policy/NoTags,        aws-managed",
    })
    void explainsDecisionsAboutRequestsOfUser(
            String action, String resource, String decision, String policy, String type) {
        bucket("photos", """
                [{"Effect": "Deny", "Principal": "*", "Action": "s3:DeleteObject", "Resource": "arn:aws:s3:::photos/*"},
                 {"Effect": "Allow", "Principal": {"AWS": "%suser/eve"}, "Action": "s3:ListBucket",
                  "Resource": "arn:aws:s3:::photos"}]""".formatted(ARN));
        XmlElement result = results(
                        "SimulatePrincipalPolicy",
                        "PolicySourceArn",
                        ARN + "user/eve",
                        "ActionNames.member.1",
                        action,
                        "ResourceArns.member.1",
                        "arn:aws:s3:::" + resource)
                .getFirst();
        assertThat(result.text("EvalActionName")).contains(action);
        assertThat(result.text("EvalResourceName")).contains("arn:aws:s3:::" + resource);
        assertThat(result.text("EvalDecision")).contains(decision);
        Optional<XmlElement> statement = result.child("MatchedStatements").flatMap(list -> list.child("member"));
        assertThat(statement.flatMap(one -> one.text("SourcePolicyId")).orElse(""))
                .isEqualTo(policy);
        assertThat(statement.flatMap(one -> one.text("SourcePolicyType")).orElse(""))
                .isEqualTo(type);
        assertThat(result.child("PermissionsBoundaryDecisionDetail")).isEmpty();
    }

    @Test
    void tellsWhetherThePermissionsBoundaryDecides() {
        boundary = allow("s3:ListBucket");
        XmlElement result = results(
                        "SimulatePrincipalPolicy",
                        "PolicySourceArn",
                        ARN + "user/eve",
                        "ActionNames.member.1",
                        "s3:GetObject",
                        "ResourceArns.member.1",
                        "arn:aws:s3:::music/song")
                .getFirst();
        assertThat(result.text("EvalDecision")).contains("implicitDeny");
        assertThat(result.child("PermissionsBoundaryDecisionDetail")
                        .flatMap(detail -> detail.text("AllowedByPermissionsBoundary")))
                .contains("false");
    }

    @Test
    void conditionsUseTheContextOfTheRequest() {
        String[] request = {
            "PolicyInputList.member.1",
            allow("s3:GetObject")
                    .replace("}}", ", \"Condition\": {\"IpAddress\": {\"aws:SourceIp\": \"10.0.0.0/8\"}}}}"),
            "ActionNames.member.1",
            "s3:GetObject",
            "ContextEntries.member.1.ContextKeyName",
            "aws:sourceip",
            "ContextEntries.member.1.ContextKeyValues.member.1",
            "10.1.2.3"
        };
        XmlElement known = results("SimulateCustomPolicy", request).getFirst();
        assertThat(known.text("EvalDecision")).contains("allowed");
        request[4] = "Unused";
        XmlElement unknown = results("SimulateCustomPolicy", request).getFirst();
        assertThat(unknown.text("EvalDecision")).contains("implicitDeny");
        assertThat(unknown.child("MissingContextValues").flatMap(list -> list.text("member")))
                .contains("aws:SourceIp");
    }

    @Test
    void usesThePolicyOfTheRequestForTheBucket() {
        String[] request = {
            "PolicyInputList.member.1",
            allow("s3:GetObject"),
            "ActionNames.member.1",
            "s3:PutObject",
            "ResourceArns.member.1",
            "arn:aws:s3:::new/key",
            "ResourcePolicy",
            "{\"Statement\": {\"Effect\": \"Allow\", \"Principal\": {\"AWS\": \"" + ARN
                    + "user/bob\"}, \"Action\": \"s3:*\", \"Resource\": \"*\"}}",
            "CallerArn",
            ARN + "user/bob"
        };
        assertThat(results("SimulateCustomPolicy", request).getFirst().text("EvalDecision"))
                .contains("allowed");
        request[9] = ARN + "user/eve";
        assertThat(results("SimulateCustomPolicy", request).getFirst().text("EvalDecision"))
                .contains("implicitDeny");
    }

    @Test
    void resultsHavePages() {
        Map<String, String> request = new HashMap<>(Map.of(
                "PolicyInputList.member.1", allow("s3:*"),
                "ActionNames.member.1", "s3:GetObject",
                "ActionNames.member.2", "s3:PutObject",
                "ResourceArns.member.1", "arn:aws:s3:::a/1",
                "ResourceArns.member.2", "arn:aws:s3:::a/2",
                "MaxItems", "3"));
        XmlElement first = result("SimulateCustomPolicy", request);
        assertThat(first.text("IsTruncated")).contains("true");
        request.put("Marker", first.text("Marker").orElseThrow());
        XmlElement second = result("SimulateCustomPolicy", request);
        assertThat(second.text("IsTruncated")).contains("false");
        XmlElement last =
                second.child("EvaluationResults").orElseThrow().child("member").orElseThrow();
        assertThat(last.text("EvalActionName")).contains("s3:PutObject");
        assertThat(last.text("EvalResourceName")).contains("arn:aws:s3:::a/2");
    }

    @ParameterizedTest
    @CsvSource({
        "ActionNames.member.1, s3:*,                      InvalidInput",
        "ActionNames.member.1, '',                        InvalidInput",
        "PolicySourceArn,      arn:aws:iam::1:user/eve,   InvalidInput",
        "PolicySourceArn,      ARN:user/bob,              NoSuchEntity",
        "PolicySourceArn,      ARN:root,                  InvalidInput",
        "ResourceArns.member.1, arn:aws:s3:::photos/,     InvalidInput",
        "PolicyInputList.member.1, {},                    InvalidInput",
        "Marker,               -1,                        ValidationError",
        "MaxItems,             0,                         ValidationError",
    })
    void refusesInvalidParameters(String parameter, String value, String code) {
        bucket("photos", "[{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"s3:*\", \"Resource\": \"*\"}]");
        Map<String, String> request =
                new HashMap<>(Map.of("PolicySourceArn", ARN + "user/eve", "ActionNames.member.1", "s3:GetObject"));
        request.put(parameter, value.replace("ARN:", ARN));
        assertThatThrownBy(() -> result("SimulatePrincipalPolicy", request))
                .isInstanceOfSatisfying(
                        AwsQueryException.class,
                        error -> assertThat(error.code()).isEqualTo(code));
    }

    private List<XmlElement> results(String action, String... parameters) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            map.put(parameters[i], parameters[i + 1]);
        }
        return result(action, map).child("EvaluationResults").orElseThrow().children("member");
    }

    private XmlElement result(String action, Map<String, String> parameters) {
        RequestOrigin origin =
                new RequestOrigin("http", "localhost", "/", "127.0.0.1", new RegionName("us-east-1"), false);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        XmlWriter xml = new XmlWriter(out);
        xml.open("Result");
        simulation
                .execute(ADMIN, new AwsQueryRequest("1", NOW, origin, ADMIN, action, parameters))
                .accept(xml);
        xml.close().finish();
        return XmlReader.parse(out.toByteArray());
    }

    private void bucket(String name, String statements) {
        buckets.put(
                name,
                new Bucket(
                        BucketId.create(),
                        new BucketName(name),
                        ADMIN.tenant().id(),
                        ADMIN.tenant().canonicalId(),
                        "acme",
                        new RegionName("eu"),
                        NOW,
                        Map.of(BucketSetting.POLICY.documentName(), "{\"Statement\": " + statements + "}")));
    }

    private static String allow(String action) {
        return "{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"" + action + "\", \"Resource\": \"*\"}}";
    }

    /** The user eve may read objects without tags, and delete the bucket photos. */
    private final class Users implements IdentityCatalogue {
        @Override
        public Result execute(Action action) {
            throw new AssertionError("simulations change nothing");
        }

        @Override
        public Optional<Identity> find(TenantId account, Kind kind, String name) {
            return kind == Kind.USER && name.equals("eve")
                    ? Optional.of(new Identity(
                            ARN + "user/eve",
                            new PrincipalPolicies(
                                    List.of(
                                            new PrincipalPolicies.Named("readers", allow("s3:GetObject")),
                                            new PrincipalPolicies.Named(
                                                    "removers", new ShortPolicy("bucket:delete", "photos").document()),
                                            new PrincipalPolicies.Named(
                                                    "arn:aws:iam::aws:policy/NoTags",
                                                    allow("s3:GetObjectTagging").replace("Allow", "Deny"))),
                                    boundary),
                            List.of(),
                            ""))
                    : Optional.empty();
        }

        @Override
        public boolean isReferencedByPolicies(TenantId account, String name) {
            return false;
        }

        @Override
        public Optional<String> policy(TenantId account, String arn, String version) {
            return Optional.empty();
        }
    }
}
