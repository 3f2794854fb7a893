package dev.anvil.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BucketPolicyTest {
    private static final RequestPrincipal ACME = RequestPrincipal.user(Set.of("acme", "0".repeat(64)), "backup");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'AWS':'*'}                                     | ALLOWED",
                "'*'                                             | ALLOWED",
                "{'AWS':['arn:aws:iam::globex:root','*']}        | ALLOWED",
                "{'AWS':'acme'}                                  | ALLOWED_TO_ACCOUNT",
                "{'AWS':'arn:aws:iam::acme:root'}                | ALLOWED_TO_ACCOUNT",
                "{'AWS':'arn:aws:iam::acme:user/backup'}         | ALLOWED_TO_CALLER",
                "{'AWS':'arn:aws:iam::acme:user/team/backup'}    | ALLOWED_TO_CALLER",
                "{'AWS':'arn:aws:iam::acme:user/other'}          | NO_MATCH",
                "{'AWS':'arn:aws:iam::globex:user/backup'}       | NO_MATCH",
                "{'AWS':'arn:aws:iam::acme:role/backup'}         | NO_MATCH",
                "{'Service':'logging.s3.amazonaws.com'}          | NO_MATCH",
                "{'CanonicalUser':'0000000000000000000000000000000000000000000000000000000000000000'} | ALLOWED_TO_ACCOUNT",
            })
    void principalDeterminesTheDecision(String principal, PolicyDecision expected) throws MalformedPolicyException {
        Policy policy = policy("{'Effect':'Allow','Principal':" + principal
                + ",'Action':'s3:GetObject','Resource':'arn:aws:s3:::photos/*'}");
        assertThat(policy.decide(request("s3:GetObject", "photos/cat", Map.of())))
                .isEqualTo(expected);
    }

    @Test
    void anonymousCallersMatchOnlyTheWildcardPrincipal() throws MalformedPolicyException {
        assertThat(allow("s3:GetObject", "photos/*")
                        .decide(new PolicyRequest(
                                RequestPrincipal.ANONYMOUS,
                                "s3:GetObject",
                                "arn:aws:s3:::photos/cat",
                                ConditionContext.NONE)))
                .isEqualTo(PolicyDecision.ALLOWED);
        assertThat(policy("{'Effect':'Allow','Principal':{'AWS':'acme'},'Action':'*','Resource':'*'}")
                        .decide(new PolicyRequest(
                                RequestPrincipal.ANONYMOUS,
                                "s3:GetObject",
                                "arn:aws:s3:::photos/cat",
                                ConditionContext.NONE)))
                .isEqualTo(PolicyDecision.NO_MATCH);
    }

    @ParameterizedTest
    @CsvSource({
        "s3:GetObject, photos/*, s3:GetObject, photos/cat, true",
        "s3:Get*, photos/*, s3:GetObject, photos/a/b, true",
        "s3:get?bject, photos/*, s3:GetObject, photos/cat, true",
        "*, photos/*, s3:DeleteObject, photos/cat, true",
        "s3:GetObject, photos/*, s3:GetObjectVersion, photos/cat, false",
        "s3:GetObject, photos, s3:GetObject, photos/cat, false",
        "s3:ListBucket, photos/*, s3:ListBucket, photos, false",
        "s3:ListBucket, photo*, s3:ListBucket, photos, true",
        "s3:GetObject, photos/2026/*/raw?, s3:GetObject, photos/2026/may/raw1, true",
        "s3:GetObject, photos/2026/*/raw?, s3:GetObject, photos/2026/may/raw, false",
    })
    void actionAndResourceMustMatch(String action, String resource, String requested, String of, boolean allowed)
            throws MalformedPolicyException {
        assertThat(allow(action, resource).decide(request(requested, of, Map.of())) == PolicyDecision.ALLOWED)
                .isEqualTo(allowed);
    }

    @Test
    void denyOverridesAllow() throws MalformedPolicyException {
        Policy policy = policy(
                "{'Effect':'Allow','Principal':'*','Action':'*','Resource':'*'},"
                        + "{'Effect':'Deny','Principal':'*','NotAction':'s3:Get*','Resource':'arn:aws:s3:::photos/*'},"
                        + "{'Effect':'Deny','NotPrincipal':{'AWS':'acme'},'Action':'*','NotResource':'arn:aws:s3:::photos/open/*'}");
        assertThat(policy.decide(request("s3:GetObject", "photos/cat", Map.of())))
                .isEqualTo(PolicyDecision.ALLOWED);
        assertThat(policy.decide(request("s3:PutObject", "photos/cat", Map.of())))
                .isEqualTo(PolicyDecision.DENIED);
        assertThat(policy.decide(new PolicyRequest(
                        RequestPrincipal.ANONYMOUS, "s3:GetObject", "arn:aws:s3:::photos/cat", ConditionContext.NONE)))
                .isEqualTo(PolicyDecision.DENIED);
        assertThat(policy.decide(new PolicyRequest(
                        RequestPrincipal.ANONYMOUS,
                        "s3:GetObject",
                        "arn:aws:s3:::photos/open/cat",
                        ConditionContext.NONE)))
                .isEqualTo(PolicyDecision.ALLOWED);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'StringEquals':{'s3:prefix':['a','b']}              | s3:prefix=b            | true",
                "'StringEquals':{'s3:prefix':'a'}                    | s3:prefix=A            | false",
                "'StringEquals':{'S3:Prefix':'a'}                    | s3:prefix=a            | true",
                "'StringEquals':{'s3:prefix':'a'}                    | none=                  | false",
                "'StringEqualsIfExists':{'s3:prefix':'a'}            | none=                  | true",
                "'StringEqualsIfExists':{'s3:prefix':'a'}            | s3:prefix=b            | false",
                "'StringNotEquals':{'s3:prefix':['a','b']}           | s3:prefix=b            | false",
                "'StringNotEquals':{'s3:prefix':['a','b']}           | s3:prefix=c            | true",
                "'StringNotEquals':{'s3:prefix':'a'}                 | none=                  | true",
                "'StringEqualsIgnoreCase':{'s3:prefix':'aB'}         | s3:prefix=Ab           | true",
                "'StringLike':{'s3:x-amz-acl':'public*'}             | s3:x-amz-acl=public-read | true",
                "'StringNotLike':{'s3:x-amz-acl':'public*'}          | s3:x-amz-acl=private   | true",
                "'Null':{'s3:x-amz-acl':'true'}                      | none=                  | true",
                "'Null':{'s3:x-amz-acl':'true'}                      | s3:x-amz-acl=private   | false",
                "'Null':{'s3:x-amz-acl':'false'}                     | s3:x-amz-acl=private   | true",
                "'Bool':{'aws:SecureTransport':'false'}              | aws:securetransport=false | true",
                "'Bool':{'aws:SecureTransport':true}                 | aws:securetransport=false | false",
                "'NumericLessThanEquals':{'s3:max-keys':10}          | s3:max-keys=10         | true",
                "'NumericLessThan':{'s3:max-keys':'10'}              | s3:max-keys=10         | false",
                "'NumericGreaterThan':{'s3:max-keys':'9'}            | s3:max-keys=10         | true",
                "'NumericEquals':{'s3:max-keys':'9'}                 | s3:max-keys=nine       | false",
                "'DateLessThan':{'aws:CurrentTime':'2027-01-01'}     | aws:currenttime=2026-11-20T10:00:00Z | true",
                "'DateGreaterThan':{'aws:CurrentTime':'2027-01-01T00:00:00Z'} | aws:currenttime=2026-11-20T10:00:00Z | false",
                "'IpAddress':{'aws:SourceIp':'10.0.0.0/8'}           | aws:sourceip=10.200.3.4 | true",
                "'IpAddress':{'aws:SourceIp':['10.0.0.0/8','::1']}   | aws:sourceip=0:0:0:0:0:0:0:1 | true",
                "'IpAddress':{'aws:SourceIp':'10.0.0.0/9'}           | aws:sourceip=10.200.3.4 | false",
                "'NotIpAddress':{'aws:SourceIp':'10.0.0.0/8'}        | aws:sourceip=11.0.0.1  | true",
                "'ArnLike':{'aws:PrincipalArn':'arn:aws:iam::acme:user/*'} | aws:principalarn=arn:aws:iam::acme:user/backup | true",
                "'ForAnyValue:StringEquals':{'s3:RequestObjectTagKeys':['b']} | s3:requestobjecttagkeys=a,b | true",
                "'ForAllValues:StringEquals':{'s3:RequestObjectTagKeys':['b']} | s3:requestobjecttagkeys=a,b | false",
                "'ForAllValues:StringEquals':{'s3:RequestObjectTagKeys':['b']} | none=           | true",
                "'StringEquals':{'s3:prefix':'a','s3:delimiter':'/'} | s3:prefix=a            | false",
                "'StringLike':{'s3:prefix':'home/${aws:username}/*'} | s3:prefix=home/eve/x;aws:username=eve | true",
                "'StringLike':{'s3:prefix':'home/${aws:username}/*'} | s3:prefix=home/bob/x;aws:username=eve | false",
                "'StringLike':{'s3:prefix':'home/${aws:username}/*'} | s3:prefix=home//x      | false",
            })
    void conditionsMustHold(String condition, String conditionKeys, boolean holds) throws MalformedPolicyException {
        Policy policy = policy("{'Effect':'Allow','Principal':'*','Action':'s3:ListBucket','Resource':"
                + "'arn:aws:s3:::photos','Condition':{" + condition + "}}");
        Map<String, String> values = new HashMap<>();
        for (String entry : conditionKeys.split(";")) {
            values.put(entry.substring(0, entry.indexOf('=')), entry.substring(entry.indexOf('=') + 1));
        }
        assertThat(policy.decide(request("s3:ListBucket", "photos", values)) == PolicyDecision.ALLOWED)
                .isEqualTo(holds);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{} {}",
                "{'Version':'2012-10-17'}",
                "{'Version':'2013-10-17','Statement':[]}",
                "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'s3:GetObject'}]}",
                "{'Statement':[{'Effect':'Allow','Action':'s3:GetObject','Resource':'*'}]}",
                "{'Statement':[{'Effect':'allow','Principal':'*','Action':'s3:GetObject','Resource':'*'}]}",
                "{'Statement':[{'Effect':'Allow','Principal':'acme','Action':'s3:GetObject','Resource':'*'}]}",
                "{'Statement':[{'Effect':'Allow','Principal':{'AWS':'arn:nonsense'},'Action':'s3:GetObject','Resource':'*'}]}",
                "{'Statement':[{'Effect':'Allow','NotPrincipal':{'AWS':'acme'},'Action':'s3:GetObject','Resource':'*'}]}",
                "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'ec2:Run','Resource':'*'}]}",
                "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'s3:Get*','NotAction':'s3:Put*','Resource':'*'}]}",
                "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::videos/*'}]}",
                "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'s3:GetObject','Resource':'photos/*'}]}",
                "{'Statement':[{'Effect':'Deny','Principal':'*','Action':'*','Resource':'*','Conditions':{}}]}",
                "{'Statement':[{'Effect':'Deny','Principal':'*','Action':'*','Resource':'*','Condition':{'Equals':{'a':'b'}}}]}",
                "{'Statement':[{'Effect':'Deny','Principal':'*','Action':'*','Resource':'*','Condition':{'IpAddress':{'aws:SourceIp':'10.0.0.0/40'}}}]}",
                "{'Statement':[{'Effect':'Deny','Effect':'Allow','Principal':'*','Action':'*','Resource':'*'}]}",
            })
    void malformedPolicyIsRefusedWithAnExplanation(String document) {
        assertThatThrownBy(() -> Policy.ofBucket(document.replace('\'', '"'), "photos"))
                .isInstanceOfSatisfying(
                        MalformedPolicyException.class,
                        e -> assertThat(e.explanation()).isNotBlank());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'Effect':'Allow','Principal':'*'                                              | true",
                "'Effect':'Allow','Principal':{'AWS':['acme','*']}                             | true",
                "'Effect':'Allow','Principal':{'AWS':'acme'}                                   | false",
                "'Effect':'Deny','Principal':'*'                                               | false",
                "'Effect':'Allow','Principal':'*','Condition':{'IpAddress':{'aws:SourceIp':'10.0.0.0/32'}} | false",
                "'Effect':'Allow','Principal':'*','Condition':{'IpAddress':{'aws:SourceIp':'0.0.0.0/0'}}   | true",
                "'Effect':'Allow','Principal':'*','Condition':{'StringLike':{'aws:Referer':'http://x/*'}}  | true",
            })
    void policyIsPublicIfItAllowsAnonymousAccess(String statement, boolean isPublic) throws MalformedPolicyException {
        assertThat(policy("{" + statement + ",'Action':'s3:GetObject','Resource':'*'}")
                        .isPublic())
                .isEqualTo(isPublic);
    }

    /** The most expensive policies of 20 KB for the longest value. The test measures CPU time. */
    @ParameterizedTest
    @ValueSource(
            strings = {"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab", "ab", "a?a?a?a?a?a?a?a?a?a?a?b", "a*a*a*a*a*a*a*a*a*b"})
    void evaluationTimeOfLongPoliciesIsLimited(String part) throws MalformedPolicyException {
        String one = "'*" + part + "*'";
        String values = (one + ",").repeat(19_000 / (one.length() + 1)) + one;
        assertIsEvaluatedQuickly(values);
    }

    @Test
    void evaluationTimeOfLongPatternsIsLimited() throws MalformedPolicyException {
        assertIsEvaluatedQuickly("'*" + "a".repeat(15_000) + "b*'");
        assertIsEvaluatedQuickly("'*" + "a".repeat(2_000) + "b*'");
        assertIsEvaluatedQuickly("'" + "*a".repeat(2_000) + "b'");
        assertIsEvaluatedQuickly("'" + "${aws:UserAgent}".repeat(1_000) + "'");
    }

    private static void assertIsEvaluatedQuickly(String values) throws MalformedPolicyException {
        Policy policy = policy("{'Effect':'Allow','Principal':'*','Action':'*','Resource':'*','Condition':"
                + "{'StringLike':{'aws:UserAgent':[" + values + "]}}}");
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadCpuTime();
        assertThat(policy.decide(request("s3:GetObject", "photos/cat", Map.of("aws:useragent", "a".repeat(4_000)))))
                .isEqualTo(PolicyDecision.NO_MATCH);
        assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - before)).isLessThan(Duration.ofMillis(400));
    }

    @Test
    void tooLongValueMatchesNoAllowAndEveryDeny() throws MalformedPolicyException {
        Map<String, String> agent = Map.of("aws:useragent", "good" + "x".repeat(5_000));
        String allow = "{'Effect':'Allow','Principal':'*','Action':'*','Resource':'*'}";
        String when = ",'Principal':'*','Action':'*','Resource':'*','Condition':{'StringLike':{'aws:UserAgent':'";
        assertThat(policy("{'Effect':'Allow'" + when + "good*'}}}")
                        .decide(request("s3:GetObject", "photos/cat", agent)))
                .isEqualTo(PolicyDecision.NO_MATCH);
        assertThat(policy(allow + ",{'Effect':'Deny'" + when + "bad*'}}}")
                        .decide(request("s3:GetObject", "photos/cat", agent)))
                .isEqualTo(PolicyDecision.DENIED);
    }

    @Test
    void wildcardsInValuesOfTheClientAreLiteral() throws MalformedPolicyException {
        Policy policy = policy("{'Effect':'Allow','Principal':'*','Action':'s3:GetObject','Resource':"
                + "'arn:aws:s3:::photos/${aws:username}/*'}");
        assertThat(policy.decide(request("s3:GetObject", "photos/eve/cat", Map.of("aws:username", "eve"))))
                .isEqualTo(PolicyDecision.ALLOWED);
        assertThat(policy.decide(request("s3:GetObject", "photos/eve/cat", Map.of("aws:username", "*"))))
                .isEqualTo(PolicyDecision.NO_MATCH);
        assertThat(policy.decide(request("s3:GetObject", "photos/*/cat", Map.of("aws:username", "*"))))
                .isEqualTo(PolicyDecision.ALLOWED);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'Effect':'Allow','Action':'s3:GetObject','Resource':'arn:aws:s3:::photos/*'       | NO_MATCH",
                "'Effect':'Allow','Action':'s3:Delete*','Resource':'arn:aws:s3:::photos/tmp/*'     | ALLOWED",
                "'Effect':'Allow','Action':'s3:DeleteObject','Resource':'arn:aws:s3:::photos/${aws:username}/*' | NO_MATCH",
                "'Effect':'Allow','Action':'*','Resource':'arn:aws:s3:::photos'                    | NO_MATCH",
                "'Effect':'Allow','Action':'*','NotResource':'arn:aws:s3:::photos/*'               | NO_MATCH",
                "'Effect':'Allow','Action':'*','NotResource':'arn:aws:s3:::photos/a*'              | ALLOWED",
                "'Effect':'Deny','Action':'*','Resource':'arn:aws:s3:::photos/a*'                  | NO_MATCH",
                "'Effect':'Deny','Action':'*','Resource':'arn:aws:s3:::photos/*'                   | DENIED",
                "'Effect':'Deny','Action':'*','NotResource':'arn:aws:s3:::photos/a*'               | NO_MATCH",
                "'Effect':'Deny','Action':'*','NotResource':'arn:aws:s3:::photos'                  | DENIED",
            })
    void determinesWhetherAnActionIsAllowedForSomeKey(String statement, PolicyDecision expected)
            throws MalformedPolicyException {
        assertThat(policy("{'Principal':'*'," + statement + "}")
                        .decide(new PolicyRequest(
                                RequestPrincipal.ANONYMOUS,
                                "s3:DeleteObject",
                                "arn:aws:s3:::photos/",
                                PolicyRequest.Keys.SOME,
                                CachedConditionKeys.of(ConditionContext.NONE))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'Effect':'Allow','Resource':'arn:aws:s3:::photos/*'          | ALLOWED",
                "'Effect':'Allow','Resource':'arn:aws:s3:::photos/a*'         | ALLOWED",
                "'Effect':'Allow','Resource':'arn:aws:s3:::photos/a'          | NO_MATCH",
                "'Effect':'Allow','Resource':'arn:aws:s3:::photos/a/*'        | NO_MATCH",
                "'Effect':'Allow','NotResource':'arn:aws:s3:::photos/b*'      | ALLOWED",
                "'Effect':'Allow','NotResource':'arn:aws:s3:::photos/*.key'   | NO_MATCH",
                "'Effect':'Deny','Resource':'arn:aws:s3:::photos/b*'          | NO_MATCH",
                "'Effect':'Deny','Resource':'arn:aws:s3:::photos/a'           | DENIED",
                "'Effect':'Deny','Resource':'arn:aws:s3:::photos/?/secret'    | DENIED",
                "'Effect':'Deny','NotResource':'arn:aws:s3:::photos/a*'       | NO_MATCH",
                "'Effect':'Deny','NotResource':'arn:aws:s3:::photos/a/open/*' | DENIED",
            })
    void determinesWhetherAnActionIsAllowedForAllKeys(String statement, PolicyDecision expected)
            throws MalformedPolicyException {
        assertThat(policy("{'Principal':'*','Action':'*'," + statement + "}")
                        .decide(new PolicyRequest(
                                RequestPrincipal.ANONYMOUS,
                                "s3:GetObject",
                                "arn:aws:s3:::photos/a",
                                PolicyRequest.Keys.ALL,
                                CachedConditionKeys.of(ConditionContext.NONE))))
                .isEqualTo(expected);
    }

    private static Policy allow(String action, String resource) throws MalformedPolicyException {
        return policy("{'Effect':'Allow','Principal':'*','Action':'" + action + "','Resource':'arn:aws:s3:::" + resource
                + "'}");
    }

    private static Policy policy(String statements) throws MalformedPolicyException {
        return Policy.ofBucket(
                ("{'Version':'2012-10-17','Statement':[" + statements + "]}").replace('\'', '"'), "photos");
    }

    private static PolicyRequest request(String action, String resource, Map<String, String> conditionKeys) {
        return new PolicyRequest(ACME, action, "arn:aws:s3:::" + resource, key -> {
            String value = conditionKeys.get(key.toLowerCase(Locale.ROOT));
            return value == null || value.isEmpty() ? List.of() : List.of(value.split(","));
        });
    }
}
