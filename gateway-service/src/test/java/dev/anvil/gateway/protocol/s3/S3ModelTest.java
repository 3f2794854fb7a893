package dev.anvil.gateway.protocol.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.model.Checksum;
import dev.anvil.s3.http.Method;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Request;

/**
 * Every operation, header and element of S3's API model has an effect, is refused, or is known to be harmless. The
 * model comes from the AWS SDK, so this test fails when a newer SDK has something that is not classified.
 */
final class S3ModelTest {
    private static final String SUPPORTED = "dev.anvil.gateway.protocol.s3.ValidRequests#supported";

    private static final Set<Method> REPEATABLE = EnumSet.of(Method.GET, Method.HEAD);

    /** These are sent to other hosts than that of S3. */
    private static final Set<String> OF_OTHER_SERVICES = Set.of("ListDirectoryBuckets", "WriteGetObjectResponse");

    /** Critical headers that Anvil does not implement. */
    private static final Set<String> REFUSED = Set.of(
            "x-amz-write-offset-bytes",
            "x-amz-if-match-initiated-time",
            "x-amz-object-lock-event-hold-duration-days",
            "x-amz-object-lock-event-hold-duration-years",
            // Only valid with SSE-KMS.
            "x-amz-server-side-encryption-context");

    /** Headers that may be ignored, in all operations or in one, and why. */
    private static final Map<String, String> HARMLESS = Map.ofEntries(
            Map.entry("x-amz-mfa", "MFA delete cannot be enabled"),
            Map.entry("x-amz-object-annotation-directive", "objects have no annotations"),
            Map.entry("x-amz-bucket-object-lock-token", "it permits what needs no permission here"),
            Map.entry("x-amz-confirm-remove-self-bucket-access", "it permits a lock-out, which the owner is safe from"),
            Map.entry("x-amz-skip-destination-validation", "the validation can only refuse the request"),
            Map.entry("x-amz-bucket-namespace", "the bucket gets the requested name in any case"),
            Map.entry("x-amz-optional-object-attributes", "no object is being restored"),
            Map.entry(
                    "RestoreObject x-amz-sdk-checksum-algorithm", "no object is archived, so the document is not read"),
            Map.entry(
                    "ListParts x-amz-server-side-encryption-customer-", "the response has nothing that is encrypted"));

    /** A document, and the element that is refused in it, if any. */
    private record Example(S3Operation operation, String refused, String document) {}

    @Test
    void everyOperationHasARoute() {
        Set<String> routed = new TreeSet<>(OF_OTHER_SERVICES);
        Arrays.stream(S3Operation.values()).map(S3Operation::apiName).forEach(routed::add);
        List<String> ofModel = Arrays.stream(S3Client.class.getMethods())
                .flatMap(method -> Arrays.stream(method.getParameterTypes()))
                .filter(S3Request.class::isAssignableFrom)
                .map(request -> request.getSimpleName().replaceFirst("Request$", ""))
                .toList();
        assertThat(ofModel).contains("PutObject").isSubsetOf(routed);
    }

    @ParameterizedTest
    @MethodSource(SUPPORTED)
    void everyHeaderIsReadRefusedOrHarmless(S3Operation operation) {
        List<String> unclassified = new ArrayList<>();
        Deque<String> headers =
                new ArrayDeque<>(S3Model.of(operation).map(S3Model::headers).orElse(List.of()));
        while (!headers.isEmpty()) {
            // After a change, the same request may no longer be valid.
            try (ValidRequests requests = new ValidRequests()) {
                boolean changed = false;
                while (!changed && !headers.isEmpty()) {
                    String header = headers.remove();
                    Reply reply = requests.send(operation, header, "1");
                    boolean unread = requests.gateway.unreadHeaders().contains(header);
                    boolean refused = header.equals(reply.details().get("Header"));
                    if (unread && !(refused ? REFUSED.contains(header) : isHarmless(operation, header))) {
                        unclassified.add(header + (refused ? " (refused)" : " (ignored)"));
                    }
                    changed = reply.code().isEmpty() && !REPEATABLE.contains(operation.method());
                }
            }
        }
        assertThat(unclassified)
                .as("implement these headers, or add them to CriticalHeaders and REFUSED, or to HARMLESS")
                .isEmpty();
    }

    private static boolean isHarmless(S3Operation operation, String header) {
        return HARMLESS.containsKey(header)
                || HARMLESS.keySet().stream().anyMatch((operation.apiName() + " " + header)::startsWith);
    }

    @ParameterizedTest
    @MethodSource("dev.anvil.gateway.protocol.s3.ValidRequests#changes")
    void everyElementHasAnExample(S3Operation operation) {
        Set<String> missing =
                new TreeSet<>(S3Model.of(operation).map(S3Model::elements).orElse(List.of()));
        try (ValidRequests requests = new ValidRequests()) {
            String valid = requests.of(operation).body();
            if (valid.startsWith("<")) {
                remove(parse(valid), "", "", missing);
            }
        }
        // A part has the checksum of one algorithm.
        Arrays.stream(Checksum.Algorithm.values())
                .forEach(algorithm -> missing.remove("/Part/" + ChecksumCodec.elementName(algorithm)));
        examples().stream()
                .filter(example -> example.operation() == operation)
                .forEach(example -> remove(parse(example.document()), "", example.refused(), missing));
        assertThat(missing)
                .as("accept or refuse these elements, and add them to documents.txt")
                .isEmpty();
    }

    /** Removes the paths of the elements. If one is refused, the example says nothing about the others. */
    private static void remove(XmlElement parent, String path, String refused, Set<String> paths) {
        for (XmlElement child : parent.children()) {
            String childPath = path + "/" + child.name();
            if (child.name().equals(refused)) {
                paths.removeIf(other -> (other + "/").startsWith(childPath + "/"));
            } else if (refused.isEmpty()) {
                paths.remove(childPath);
            }
            remove(child, childPath, refused, paths);
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void exampleIsAcceptedOrRefusedByName(Example example) {
        try (ValidRequests requests = new ValidRequests()) {
            Reply reply = requests.sendDocument(example.operation(), requests.withIds(example.document()));
            if (example.refused().isEmpty()) {
                assertThat(reply.code()).as(reply.text()).isEmpty();
            } else {
                assertThat(reply.code()).isEqualTo("NotImplemented");
                assertThat(reply.text()).contains(example.refused());
            }
        }
    }

    private static XmlElement parse(String document) {
        return XmlReader.parse(document.getBytes(StandardCharsets.UTF_8));
    }

    private static List<Example> examples() {
        try (InputStream file = Objects.requireNonNull(S3ModelTest.class.getResourceAsStream("documents.txt"))) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return Arrays.stream(text.split("\n\n", -1))
                    .filter(paragraph -> !paragraph.startsWith("#"))
                    .map(S3ModelTest::example)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Example example(String paragraph) {
        int end = paragraph.indexOf('\n');
        String[] title = paragraph.substring(0, end).split(" refuses ", -1);
        return new Example(
                S3Operation.valueOf(title[0]), title.length > 1 ? title[1] : "", paragraph.substring(end + 1));
    }
}
