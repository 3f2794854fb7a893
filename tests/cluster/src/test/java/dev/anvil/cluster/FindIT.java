package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Tool;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands of the document about searches, and every filter by HTTP. */
@Timeout(600)
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class FindIT {
    private static final Document DOCUMENT = Document.read("docs/operations/find.md");
    private static final String BUCKET = "albums";

    private static Instance instance;
    private static Tool shell;

    @BeforeAll
    static void fill(Instance shared) {
        instance = shared;
        Map<String, String> environment = new HashMap<>(shared.env());
        environment.put("AWS_ENDPOINT_URL", shared.s3Endpoint().toString());
        shell = new Tool(Checkout.root(), environment);
        try (S3Client s3 = shared.client()) {
            s3.createBucket(b -> b.bucket(BUCKET));
            put(s3, "2026/may/cat.jpg", 2_000, b -> b.contentType("image/jpeg").tagging("status=draft&pet=cat"));
            put(s3, "2026/dog.jpg", 500, b -> b.contentType("image/jpeg").tagging("status=final"));
            put(s3, "notes", 30, b -> b.contentType("Text/Plain; charset=utf-8").metadata(Map.of("pen", "blue")));
            put(s3, "old.png", 4, b -> b.contentType("image/png"));
            shared.anvil("snapshot", "create", BUCKET, "monday").succeeded();
            s3.deleteObject(b -> b.bucket(BUCKET).key("old.png"));
        }
    }

    private static void put(S3Client s3, String key, int size, Consumer<PutObjectRequest.Builder> attributes) {
        s3.putObject(attributes.andThen(b -> b.bucket(BUCKET).key(key)), RequestBody.fromBytes(new byte[size]));
    }

    @Test
    void commandsOfTheDocumentWork() {
        assertThat(run(DOCUMENT.script("anvil find"))).isEqualToNormalizingWhitespace("""
                albums/2026/may/cat.jpg
                1
                albums/old.png
                SIZE     OBJECTS  FOLDER
                2.4 KiB  2        2026/
                2.0 KiB  1        2026/may/
                2.5 KiB  3        total
                SIZE     OBJECTS  FOLDER
                2.4 KiB  2        2026/
                2.4 KiB  3        total""");
        assertThat(keys(run(DOCUMENT.script("curl")))).isEqualTo("2026/may/cat.jpg");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "path": "*/MAY/*", "ignoreCase": true                          | 2026/may/cat.jpg
            "largerThan": 30, "smallerThan": 2000                          | 2026/dog.jpg
            "tags": [{"name": "status"}]                                   | 2026/dog.jpg 2026/may/cat.jpg
            "tags": [{"name": "pet"}, {"name": "status", "value": "final"}] | ''
            "metadata": [{"name": "Pen"}]                                  | notes
            "metadata": [{"name": "x-amz-meta-pen", "value": "blue"}]      | notes
            "metadata": [{"name": "pen", "value": ""}]                     | ''
            "contentType": "text/plain"                                    | notes
            "olderThan": "0001-01-01T00:00:00Z"                            | ''
            "newerThan": "9999-12-31T23:59:59Z"                            | ''
            "olderThan": "9999-01-01T00:00:00Z", "name": "n*"              | notes
            "author": "OWN_KEY", "name": "n*"                              | notes
            "author": "OWN_KEY", "deleted": true                           | old.png
            "author": "stranger"                                           | ''
            """)
    void filterSelectsItsObjects(String filter, String expected) {
        assertThat(keys(post("\"filter\": {"
                        + filter.replace("OWN_KEY", instance.keys().id()) + "}")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "pageToken": "abcd"                         | page token
            "sumDepth": -1                              | depth -1
            "filter": {"name": "a/b"}                   | slash
            "filter": {"path": "a\\\\"}                 | backslash
            "filter": {"largerThan": -5}                | size -5
            "filter": {"tags": [{}]}                    | no name
            "filter": {"author": "\\u0000"}             | null character
            "filter": {"deleted": true}, "at": "monday" | point in time
            """)
    void badRequestIsRefusedWithItsReason(String fields, String reason) {
        assertThat(post(fields)).contains("<Code>InvalidArgument</Code>", reason);
    }

    @Test
    void sumsOfSeveralPagesLeaveOutWhatAPolicyHides() {
        String bucket = "guarded-albums";
        try (S3Client s3 = instance.client()) {
            s3.createBucket(b -> b.bucket(bucket));
            IntStream.range(0, 110)
                    .forEach(i -> s3.putObject(
                            b -> b.bucket(bucket)
                                    .key((i < 60 ? "hidden/" : "open/") + i)
                                    .tagging("secret=" + (i < 60)),
                            RequestBody.empty()));
            s3.putBucketPolicy(b -> b.bucket(bucket).policy("""
                    {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject",
                      "Resource": "arn:aws:s3:::guarded-albums/*",
                      "Condition": {"StringEquals": {"s3:ExistingObjectTag/secret": "true"}}}}"""));
        }

        assertThat(run("anvil du " + bucket)).isEqualToNormalizingWhitespace("""
                Objects that you may not read are left out.
                SIZE  OBJECTS  FOLDER
                0 B   50       open/
                0 B   50       total""");
    }

    private static String keys(String response) {
        return String.join(" ", JsonMapper.shared().readTree(response).findValuesAsString("key"));
    }

    private static String post(String fields) {
        return run(DOCUMENT.script("curl").replaceFirst("'.*'", Matcher.quoteReplacement("'{" + fields + "}'")));
    }

    private static String run(String script) {
        String programs = "anvil() { '%s' \"$@\" --data '%s'; }; curl() { command curl -sS \"$@\"; }; "
                .formatted(Checkout.anvil(), instance.data());
        return shell.run("bash", "-ec", programs + script).succeeded().output();
    }
}
