package dev.anvil.gateway.protocol.s3.listing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.s3.xml.XmlElement;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ListingMetadataTest {
    private static final String LIST = "/photos?list-type=2&metadata=true";
    private static final String VERSIONS = "/photos?versions&metadata=true";
    private static final String ALL = "type=text/plain color=red tags=kind=cat";

    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createBucket() {
        gateway.send("PUT", "/photos", "x-amz-object-ownership", "ObjectWriter");
        gateway.send("DELETE", "/photos?publicAccessBlock");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    private void put(String key, String tags, String... more) {
        List<String> arguments = new ArrayList<>(
                List.of("x", "content-type", "text/plain", "x-amz-meta-color", "red", "x-amz-tagging", tags));
        arguments.addAll(List.of(more));
        assertThat(gateway.send("PUT", "/photos/" + key, arguments.toArray(String[]::new))
                        .status())
                .isEqualTo(200);
    }

    /** Lets anonymous callers list, adds these statements, and continues as such a caller. */
    private void allow(String... statements) {
        StringBuilder policy = new StringBuilder("{'Statement':[{'Effect':'Allow','Principal':'*',"
                + "'Action':'s3:List*','Resource':'arn:aws:s3:::photos'}");
        for (String statement : statements) {
            policy.append(",{'Effect':'Allow','Principal':'*'," + statement + "}");
        }
        assertThat(gateway.send("PUT", "/photos?policy", (policy + "]}").replace('\'', '"'))
                        .status())
                .isEqualTo(204);
        gateway.as(new Caller.Anonymous());
    }

    private List<String> described(String url) {
        return gateway.send("GET", url).xml().children(url.startsWith(VERSIONS) ? "Version" : "Contents").stream()
                .map(object -> {
                    Optional<XmlElement> metadata = object.child("UserMetadata");
                    return Stream.of(
                                    object.text("Key"),
                                    metadata.flatMap(all -> all.text("content-type"))
                                            .map("type="::concat),
                                    metadata.flatMap(all -> all.text("X-Amz-Meta-Color"))
                                            .map("color="::concat),
                                    object.text("UserTags").map("tags="::concat))
                            .flatMap(Optional::stream)
                            .collect(Collectors.joining(" "));
                })
                .toList();
    }

    @Test
    void objectsHaveMetadataAndTagsOnlyOnRequest() {
        put("a", "kind=cat");
        put("b/c", "kind=cat");
        assertThat(described(LIST + "&delimiter=/")).containsExactly("a " + ALL);
        assertThat(gateway.send("GET", LIST + "&delimiter=/").element("KeyCount"))
                .isEqualTo("2");
        assertThat(described(VERSIONS)).containsExactly("a " + ALL, "b/c " + ALL);

        gateway.objects.afterLookUp(() -> {
            throw new AssertionError("an ordinary listing looks up no object");
        });
        assertThat(described("/photos?list-type=2")).containsExactly("a", "b/c");
    }

    @Test
    void eachObjectShowsWhatTheCallerMayRead() {
        for (String key : List.of("content", "hidden", "tags")) {
            put(key, "kind=cat");
        }
        put("labelled", "kind=public");
        put("shared", "kind=cat", "x-amz-acl", "public-read");
        allow(
                "'Action':'s3:GetObject','Resource':'arn:aws:s3:::photos/content'",
                "'Action':'s3:GetObjectTagging','Resource':'arn:aws:s3:::photos/tags'",
                "'Action':'s3:GetObject','Resource':'arn:aws:s3:::photos/*',"
                        + "'Condition':{'StringEquals':{'s3:ExistingObjectTag/kind':'public'}}");

        assertThat(described(LIST))
                .containsExactly(
                        "content type=text/plain color=red",
                        "hidden",
                        "labelled type=text/plain color=red",
                        "shared type=text/plain color=red",
                        "tags tags=kind=cat");
    }

    @Test
    void parametersOfTheListingDoNotSatisfyConditionsOfReads() {
        put("a", "kind=cat");
        allow("'Action':'s3:*','Resource':'arn:aws:s3:::photos/*','Condition':{'StringEquals':{'s3:prefix':'a'}}");
        assertThat(described(LIST + "&prefix=a")).containsExactly("a");
    }

    @Test
    void formerVersionsNeedThePermissionsForVersions() {
        gateway.send(
                "PUT",
                "/photos?versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        put("a", "kind=dog");
        put("a", "kind=cat");
        allow("'Action':['s3:GetObject','s3:GetObjectTagging','s3:GetObjectVersionTagging'],"
                + "'Resource':'arn:aws:s3:::photos/*'");
        assertThat(described(VERSIONS)).containsExactly("a " + ALL, "a tags=kind=dog");
    }

    @Test
    void metadataOfAnObjectWithAKeyOfTheClientIsNotListed() throws NoSuchAlgorithmException {
        byte[] key = new byte[32];
        put(
                "a",
                "kind=cat",
                "x-amz-server-side-encryption-customer-algorithm",
                "AES256",
                "x-amz-server-side-encryption-customer-key",
                Base64.getEncoder().encodeToString(key),
                "x-amz-server-side-encryption-customer-key-md5",
                Base64.getEncoder()
                        .encodeToString(MessageDigest.getInstance("MD5").digest(key)));
        assertThat(described(LIST)).containsExactly("a tags=kind=cat");
    }

    @Test
    void metadataCannotBreakTheDocument() {
        put("a", "kind=cat", "x-amz-meta-a&b", "c", "x-amz-meta-note", "<\ufffe>");
        assertThat(described(LIST)).containsExactly("a " + ALL);
    }

    @Test
    void objectsThatChangeDuringTheListingAppearAsTheyAreNow() {
        IntStream.range(10, 30).forEach(i -> put("k" + i, "kind=cat"));
        AtomicBoolean first = new AtomicBoolean(true);
        gateway.objects.afterLookUp(() -> {
            if (first.getAndSet(false)) {
                gateway.send("DELETE", "/photos/k28");
                gateway.send("PUT", "/photos/k29", "longer", "content-type", "image/png");
            }
        });
        Reply page = gateway.send("GET", LIST);
        XmlElement last = page.xml().children("Contents").getLast();
        assertThat(page.element("KeyCount")).isEqualTo("19");
        assertThat(last.text("Size")).contains("6");
        assertThat(last.requiredChild("UserMetadata").text("content-type")).contains("image/png");
    }

    @Test
    void pagesAreLimitedInEntries() {
        IntStream.rangeClosed(0, ListingMetadataLoader.MAX_PAGE).forEach(i -> put("k" + i, "kind=cat"));
        String page = gateway.send("GET", LIST).text();
        assertThat(page).contains("<KeyCount>" + ListingMetadataLoader.MAX_PAGE + "<", "<IsTruncated>true<");
        assertThat(gateway.send("GET", VERSIONS).text()).contains("<MaxKeys>" + ListingMetadataLoader.MAX_PAGE + "<");
    }

    @Test
    void pagesWithMuchMetadataEndEarlyAndContinue() {
        String large = "x".repeat(ListingMetadataLoader.MAX_CHARACTERS / 10);
        IntStream.range(10, 22).forEach(i -> put("k" + i, "kind=cat", "cache-control", large));

        assertThat(described(LIST)).hasSize(10);
        String token = gateway.send("GET", LIST).element("NextContinuationToken");
        assertThat(described(LIST + "&continuation-token=" + token)).containsExactly("k20 " + ALL, "k21 " + ALL);

        Reply versions = gateway.send("GET", VERSIONS);
        assertThat(versions.xml().children("Version")).hasSize(10);
        assertThat(versions.element("NextKeyMarker")).isEqualTo("k19");
        assertThat(versions.element("NextVersionIdMarker")).isEqualTo("null");
    }
}
