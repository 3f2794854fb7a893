package dev.anvil.cluster;

import static dev.anvil.cluster.Attempt.ABSENT;

import dev.anvil.cluster.Attempt.Target;
import dev.anvil.cluster.History.State;
import dev.anvil.cluster.SignedRequests.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Reads every property of the versions and buckets of a site that {@link Mutation} can change. */
final class StateReader {
    private static final byte[] NOTHING = {};
    private static final Pattern ENTRY =
            Pattern.compile("<(Version|DeleteMarker)>.*?</(Version|DeleteMarker)>", Pattern.DOTALL);
    private static final Pattern TAG = Pattern.compile("<Value>(.*?)</Value>");
    private static final Pattern BODY = Pattern.compile("([0-9]+):([0-9]+);");
    private static final int LONGEST_BODY_START = 40;

    private final SignedRequests requests;

    StateReader(SignedRequests requests) {
        this.requests = requests;
    }

    /** The versions of a key begin with the latest one. */
    State read(String site, List<String> buckets) {
        Map<Target, Map<String, String>> found = new LinkedHashMap<>();
        for (String bucket : buckets) {
            found.put(Target.bucket(bucket), settings(bucket));
            Target another = Target.bucket(RandomClient.anotherOf(bucket));
            found.put(
                    another,
                    get(another, "location").status() == 200 ? Map.of(Attempt.CONTENT, Attempt.EXISTS) : Map.of());
            call(bucket, "ListSnapshots")
                    .path("snapshots")
                    .forEach(snapshot -> found.put(
                            Target.snapshot(bucket, snapshot.path("name").asString()), new HashMap<>()));
            versions(bucket)
                    .forEach((version, modified) -> found.put(version, new HashMap<>(Map.of("modified", modified))));
        }
        found.entrySet().parallelStream()
                .filter(entry -> !entry.getKey().isBucket())
                .forEach(entry -> entry.getValue()
                        .putAll(entry.getKey().isSnapshot() ? snapshot(entry.getKey()) : version(entry.getKey())));
        return new State(site, found);
    }

    /** Returns whether a restore, a merge or the like is still running, for example after its request has failed. */
    boolean hasRunningChange(String bucket) {
        return call(bucket, "GetHistory").path("changes").findValuesAsString("state").stream()
                .anyMatch(Set.of("PREPARING", "APPLYING")::contains);
    }

    private Map<String, String> snapshot(Target snapshot) {
        Map<String, String> contents = new HashMap<>(Map.of(Attempt.CONTENT, Attempt.EXISTS));
        for (String key : RandomClient.KEYS) {
            Response object = get(Target.unknownVersion(snapshot.bucket() + "--at-" + snapshot.version(), key), "");
            contents.put(
                    key,
                    switch (object.status()) {
                        case 200 ->
                            senderOf(object.http().body()).startsWith("damaged")
                                    ? "damaged"
                                    : object.header(RandomClient.NUMBER, "");
                        case 404 -> ABSENT;
                        default -> "unreadable: " + object.status() + " " + object.text();
                    });
        }
        return contents;
    }

    private JsonNode call(String bucket, String method) {
        try {
            Response response = requests.call(bucket, method, Map.of());
            if (response.status() != 200) {
                throw new IllegalStateException(method + " failed: " + response.text());
            }
            return response.json();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the versions and delete markers in the order of the listing, with their times. */
    private Map<Target, String> versions(String bucket) {
        Map<Target, String> versions = new LinkedHashMap<>();
        String next = "";
        do {
            String page = get(Target.bucket(bucket), "versions&encoding-type=url" + next)
                    .text();
            ENTRY.matcher(page).results().map(MatchResult::group).forEach(entry -> {
                String key = URLDecoder.decode(element(entry, "Key"), StandardCharsets.UTF_8);
                versions.put(new Target(bucket, key, element(entry, "VersionId")), element(entry, "LastModified"));
            });
            next = "&key-marker=" + element(page, "NextKeyMarker") + "&version-id-marker="
                    + element(page, "NextVersionIdMarker");
            if (!element(page, "IsTruncated").equals("true")) {
                return versions;
            }
        } while (true);
    }

    private static String element(String document, String name) {
        Matcher element = Pattern.compile("<" + name + ">(.*?)</" + name + ">").matcher(document);
        return element.find() ? element.group(1) : "";
    }

    Map<String, String> settings(String bucket) {
        Map<String, String> values = new HashMap<>();
        Target target = Target.bucket(bucket);
        Mutation.ofSettings().forEach(change -> {
            Response response = get(target, change.setting());
            values.put(change.setting(), response.status() == 200 ? change.valueIn(response.text()) : ABSENT);
        });
        values.put(Attempt.ACL, acl(get(target, "acl")));
        return values;
    }

    private static String acl(Response response) {
        return response.text().contains("AllUsers") ? "public-read" : "private";
    }

    private Map<String, String> version(Target target) {
        String id = "versionId=" + target.version();
        Response object = get(target, id);
        if (object.status() == 405) {
            return Map.of(Attempt.CONTENT, Attempt.DELETE_MARKER);
        }
        if (object.status() != 200) {
            return Map.of(Attempt.CONTENT, "unreadable: " + object.status() + " " + object.text());
        }
        Matcher tag = TAG.matcher(get(target, "tagging&" + id).text());
        String mode = object.header("x-amz-object-lock-mode", "");
        return Map.of(
                Attempt.CONTENT,
                object.header(RandomClient.NUMBER, ""),
                RandomClient.BYTES,
                senderOf(object.http().body()),
                Attempt.TAGS,
                tag.find() ? tag.group(1) : ABSENT,
                Attempt.LEGAL_HOLD,
                object.header("x-amz-object-lock-legal-hold", "OFF"),
                Attempt.RETENTION,
                mode.isEmpty()
                        ? ABSENT
                        : mode + " " + Instant.parse(object.header("x-amz-object-lock-retain-until-date", "")),
                Attempt.ACL,
                acl(get(target, "acl&" + id)));
    }

    /** Returns the number of the attempt that has sent the body, if each byte is right. */
    static String senderOf(byte[] body) {
        String start = new String(body, 0, Math.min(body.length, LONGEST_BODY_START), StandardCharsets.US_ASCII);
        Matcher sender = BODY.matcher(start);
        if (!sender.lookingAt()) {
            // The shortest bodies do not tell it.
            return body.length <= 1 ? Attempt.ANY : "damaged: " + start;
        }
        return Arrays.equals(body, RandomClient.body(Long.parseLong(sender.group(1)), body.length))
                ? sender.group(1)
                : "damaged: " + start;
    }

    private Response get(Target target, String query) {
        try {
            return requests.send("GET", target.bucket(), target.key(), query, NOTHING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
