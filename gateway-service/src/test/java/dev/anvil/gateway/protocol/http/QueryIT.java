package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Calls the APIs with the query protocol on the port of S3. */
@RunsIn(Level.CI)
class QueryIT {
    private static final String KEY = "ANVILTESTACCESSKEY00";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";
    private static final String FORM = "application/x-www-form-urlencoded; charset=utf-8";
    private static TestGateway gateway;
    private static Credential user;

    @BeforeAll
    static void start() {
        gateway = TestGateway.start();
        user = gateway.store().addUser(KEY, SECRET, "*|*");
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void anyRegionIsAcceptedInSignaturesForStsAndTheCallerIsReturned() throws Exception {
        HttpResponse<String> answer = signed("sts", SECRET, "Action=GetCallerIdentity&Version=2011-06-15");
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body())
                .contains(
                        "<GetCallerIdentityResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\">",
                        "<Arn>" + user.iamUser().arn() + "</Arn>",
                        "<Account>" + user.tenant().accountId() + "</Account>",
                        "<RequestId>");
    }

    @Test
    void wrongSecretReturnsAnErrorOfTheQueryProtocol() throws Exception {
        HttpResponse<String> answer = signed("sts", SECRET + "x", "Action=GetCallerIdentity");
        assertThat(answer.statusCode()).isEqualTo(403);
        assertThat(answer.body()).contains("<ErrorResponse", "<Code>SignatureDoesNotMatch</Code>");
    }

    @Test
    void signatureForS3IsRefusedByIamAndSts() throws Exception {
        assertThat(signed("s3", SECRET, "Action=GetCallerIdentity").statusCode())
                .isEqualTo(400);
    }

    @Test
    void sessionsOfARoleHaveItsPermissionsWithinTheSessionPolicy() throws Exception {
        gateway.store().addBucket("photos", user.tenant().id());
        gateway.store().roles.add("reader", user, "{'Effect':'Allow','Action':'s3:*','Resource':'*'}");
        String arn = "arn:aws:iam::" + user.tenant().accountId() + ":role/reader";
        String policy = "{'Statement':{'Effect':'Allow','Action':'s3:ListBucket','Resource':'*'}}".replace('\'', '"');
        HttpResponse<String> answer = signed(
                "sts",
                SECRET,
                "Action=AssumeRole&RoleSessionName=eve&DurationSeconds=900&RoleArn=" + encode(arn) + "&Policy="
                        + encode(policy));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(answer.body())
                .contains("<Arn>arn:aws:sts::" + user.tenant().accountId() + ":assumed-role/reader/eve</Arn>");
        try (S3Client s3 = S3Client.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + gateway.s3Port()))
                .region(Region.of("eu-test-1"))
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(AwsSessionCredentials.create(
                        between(answer.body(), "AccessKeyId"),
                        between(answer.body(), "SecretAccessKey"),
                        between(answer.body(), "SessionToken"))))
                .build()) {
            assertThat(s3.listObjectsV2(list -> list.bucket("photos")).contents())
                    .isEmpty();
            assertThatThrownBy(
                            () -> s3.putObject(put -> put.bucket("photos").key("cat"), RequestBody.fromString("meow")))
                    .isInstanceOfSatisfying(
                            S3Exception.class,
                            refusal -> assertThat(refusal.statusCode()).isEqualTo(403));
            gateway.store().roles.remove("reader");
            assertThatThrownBy(() -> s3.listObjectsV2(list -> list.bucket("photos")))
                    .isInstanceOfSatisfying(
                            S3Exception.class,
                            refusal -> assertThat(refusal.awsErrorDetails().errorCode())
                                    .isEqualTo("InvalidToken"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DurationSeconds=3600",
                "RoleSessionName=iceberg",
                "RoleArn=arn:xxx:xxx:xxx:xxxx&RoleSessionName=anything&ExternalId=42&DurationSeconds=604800"
            })
    void clientsOfMinioGetASessionWithoutARole(String parameters) throws Exception {
        HttpResponse<String> answer = signed("sts", SECRET, "Action=AssumeRole&Version=2011-06-15&" + parameters);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(answer.body())
                .contains(
                        "<AssumeRoleResult>",
                        "<SessionToken>",
                        "<Arn>" + user.iamUser().arn() + "</Arn>");
    }

    /** Tags would change the conditions in the policies of the user. */
    @ParameterizedTest
    @ValueSource(strings = {"Tags.member.1.Key=team&Tags.member.1.Value=red", "SourceIdentity=bob", "SessionPolicy=x"})
    void sessionWithoutARoleRefusesWhatItWouldIgnore(String parameters) throws Exception {
        assertThat(signed("sts", SECRET, "Action=AssumeRole&" + parameters).body())
                .contains("<Code>ValidationError</Code>");
    }

    /** The session would have more permissions than intended. */
    @Test
    void misspelledSessionPolicyIsRefused() throws Exception {
        gateway.store().roles.add("limited", user, "{'Effect':'Allow','Action':'s3:*','Resource':'*'}");
        HttpResponse<String> answer = signed(
                "sts",
                SECRET,
                "Action=AssumeRole&RoleSessionName=eve&RoleArn="
                        + encode("arn:aws:iam::" + user.tenant().accountId() + ":role/limited") + "&SessionPolicy="
                        + encode("{\"Statement\":[]}"));
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("<Code>ValidationError</Code>", "SessionPolicy");
    }

    @Test
    void untrustedCallerGetsTheSameErrorAsForAMissingRole() throws Exception {
        gateway.store().roles.add("other", gateway.store().addUser("ANOTHERTENANTSKEY000", SECRET), "");
        for (String name : List.of("other", "missing")) {
            HttpResponse<String> answer = signed(
                    "sts",
                    SECRET,
                    "Action=AssumeRole&RoleSessionName=eve&RoleArn="
                            + encode("arn:aws:iam::" + user.tenant().accountId() + ":role/" + name));
            assertThat(answer.statusCode()).isEqualTo(403);
            assertThat(answer.body())
                    .contains("<Code>AccessDenied</Code>", "is not authorized to perform: sts:AssumeRole");
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String between(String xml, String element) {
        int start = xml.indexOf("<" + element + ">") + element.length() + 2;
        return xml.substring(start, xml.indexOf("</" + element + ">"));
    }

    @ParameterizedTest
    @CsvSource({
        "Action=GetCallerIdentity, 403, MissingAuthenticationToken",
        "Version=2011-06-15, 400, MissingAction",
        "Action=A&Action=B, 400, ValidationError",
        "Action=%, 400, InvalidURI"
    })
    void unsignedRequestsAreRefused(String form, int status, String code) throws Exception {
        HttpResponse<String> answer = post(form);
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.body()).contains("<Code>" + code + "</Code>", "<Type>Sender</Type>");
    }

    @Test
    void unsignedRequestsAreBounded() throws Exception {
        assertThat(post("a=1&".repeat(501)).statusCode()).isEqualTo(400);
        assertThat(post("a".repeat(ApiAuthenticator.MAX_BYTES + 1)).statusCode())
                .isEqualTo(400);
    }

    private static HttpResponse<String> post(String form) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.s3Port() + "/"))
                .header("Content-Type", FORM)
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build());
    }

    private static HttpResponse<String> signed(String service, String secret, String form)
            throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + gateway.s3Port() + "/");
        SdkHttpRequest request = AwsV4HttpSigner.create()
                .sign(sign -> sign.identity(AwsCredentialsIdentity.create(KEY, secret))
                        .request(SdkHttpRequest.builder()
                                .method(SdkHttpMethod.POST)
                                .uri(uri)
                                .putHeader("Content-Type", FORM)
                                .build())
                        .payload(ContentStreamProvider.fromUtf8String(form))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "ap-east-1"))
                .request();
        HttpRequest.Builder sent = HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(form));
        request.forEachHeader((name, values) -> {
            if (!name.equalsIgnoreCase("Host")) {
                sent.header(name, values.getFirst());
            }
        });
        return send(sent.build());
    }

    private static HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }
}
