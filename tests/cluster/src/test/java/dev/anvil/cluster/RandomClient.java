package dev.anvil.cluster;

import static dev.anvil.cluster.Attempt.ABSENT;
import static dev.anvil.cluster.Attempt.ANY;
import static dev.anvil.cluster.Attempt.NULL_VERSION;

import dev.anvil.cluster.Attempt.Outcome;
import dev.anvil.cluster.Attempt.Target;
import dev.anvil.cluster.SignedRequests.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** Requests random changes at one site and records them in the history. */
final class RandomClient {
    /** Few, so that changes meet, and unusual ones. */
    static final List<String> KEYS =
            List.of("invoice", "/invoice", "a//b", "..", "Größe/表 +%&?", "x".repeat(1_000), "/");

    /** The header with the number of the attempt that has created a version. */
    static final String NUMBER = "x-amz-meta-number";

    static final String BYTES = "bytes";

    /** The beginnings of the names of buckets that differ from others. */
    static final String LOCKED = "locked";

    static final String REPLICATED = "replicated";
    static final String UNVERSIONED = "unversioned";
    static final String SUSPENDABLE = "suspendable";

    /** The status of changes that are refused because a disk is full. */
    static final int FULL = 507;

    private static final byte[] NOTHING = {};
    private static final int[] SIZES = {0, 1, 100, 5_000, 60_000, 70_000, 300_000};
    private static final int PART = 5 << 20;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Pattern UPLOAD = Pattern.compile("<UploadId>(.*?)</UploadId>");
    private static final Pattern DELETED = Pattern.compile("<Deleted>");
    private static final Pattern LOCKED_VERSION = Pattern.compile("<Code>AccessDenied</Code>");
    private static final List<Mutation> MUTATIONS = Arrays.stream(Mutation.values())
            .flatMap(change -> Collections.nCopies(change.weight(), change).stream())
            .toList();

    private final String site;
    private final SignedRequests requests;
    private final History history;
    private final List<String> buckets;
    private final Random random;
    private String bucket = "";

    RandomClient(String site, SignedRequests requests, History history, List<String> buckets, Random random) {
        this.site = site;
        this.requests = requests;
        this.history = history;
        this.buckets = buckets;
        this.random = random;
    }

    void changeSomething() {
        bucket = oneOf(buckets);
        try {
            oneOf(MUTATIONS).request(this);
        } catch (IOException _) {
            // The outcome of the attempt remains unknown, and the site may be down for some seconds.
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    String key() {
        return oneOf(KEYS);
    }

    /** Returns the client for the history of the present bucket. */
    RandomHistoryClient ofHistory() {
        return new RandomHistoryClient(site, requests, history, bucket, random);
    }

    private Attempt begin(Target target) {
        return history.begin(site, target);
    }

    private Response send(Attempt attempt, String method, String query, byte[] body, String... headers)
            throws IOException {
        attempt.end(Outcome.UNKNOWN);
        Response response = requests.send(
                method, attempt.target().bucket(), attempt.target().key(), query, body, headers);
        attempt.end(outcomeOf(response));
        return response;
    }

    static Outcome outcomeOf(Response response) {
        boolean failed = (response.status() >= 500 && response.status() != FULL)
                || (response.text().contains("<Error>") && response.status() < 300);
        return failed ? Outcome.UNKNOWN : response.status() < 300 ? Outcome.DONE : Outcome.REFUSED;
    }

    /** The body tells which attempt has sent it, and how long it is. */
    static byte[] body(long number, int size) {
        byte[] text = (number + ":" + size + ";").getBytes(StandardCharsets.US_ASCII);
        byte[] body = new byte[size];
        for (int i = 0; i < size; i++) {
            body[i] = text[i % text.length];
        }
        return body;
    }

    /** Returns the settings of a new version, and records them. */
    private List<String> settings(Attempt attempt) {
        List<String> headers = new ArrayList<>(List.of(NUMBER, String.valueOf(attempt.number())));
        attempt.with(Attempt.CONTENT, String.valueOf(attempt.number()));
        attempt.with(Attempt.TAGS, ABSENT).with(Attempt.ACL, "private").with(Attempt.LEGAL_HOLD, "OFF");
        // The bucket may have a default.
        attempt.with(Attempt.RETENTION, ANY);
        if (random.nextInt(3) == 0) {
            attempt.with(Attempt.TAGS, "n" + attempt.number());
            headers.addAll(List.of("x-amz-tagging", "state=n" + attempt.number()));
        }
        if (isLocked() && random.nextInt(3) == 0) {
            String hold = random.nextInt(4) == 0 ? "ON" : "OFF";
            attempt.with(Attempt.LEGAL_HOLD, hold);
            headers.addAll(List.of("x-amz-object-lock-legal-hold", hold));
        }
        if (random.nextInt(10) == 0) {
            headers.addAll(List.of("If-None-Match", "*"));
        }
        return headers;
    }

    private boolean isLocked() {
        return bucket.startsWith(LOCKED);
    }

    void put() throws IOException {
        Attempt attempt = begin(Target.unknownVersion(bucket, key()));
        List<String> headers = settings(attempt);
        attempt.with(BYTES, String.valueOf(attempt.number()));
        byte[] body = body(attempt.number(), SIZES[random.nextInt(SIZES.length)]);
        created(attempt, send(attempt, "PUT", "", body, headers.toArray(String[]::new)));
    }

    private static void created(Attempt attempt, Response response) {
        attempt.concerns(
                attempt.outcome() == Outcome.DONE
                        ? response.header("x-amz-version-id", NULL_VERSION)
                        : attempt.target().version());
    }

    void copy() throws IOException {
        Optional<Attempt> source = history.recentVersion(bucket, key(), random);
        if (source.isPresent()) {
            Attempt attempt = begin(Target.unknownVersion(bucket, key()));
            List<String> headers = settings(attempt);
            headers.addAll(List.of("x-amz-copy-source", copySource(source.get())));
            headers.addAll(List.of("x-amz-metadata-directive", "REPLACE", "x-amz-tagging-directive", "REPLACE"));
            attempt.with(BYTES, bytesOf(source.get()));
            created(attempt, send(attempt, "PUT", "", NOTHING, headers.toArray(String[]::new)));
        }
    }

    private static String copySource(Attempt source) {
        Target target = source.target();
        return "/" + target.bucket() + "/" + SdkHttpUtils.urlEncodeIgnoreSlashes(target.key()) + "?versionId="
                + target.version();
    }

    /** A version from before versioning may be replaced before it is copied. */
    private static String bytesOf(Attempt source) {
        return source.target().version().equals(NULL_VERSION) ? ANY : source.value(BYTES);
    }

    void putInParts() throws IOException {
        Attempt attempt = begin(Target.unknownVersion(bucket, key()));
        List<String> headers = settings(attempt);
        // Conditions belong to the end of the upload.
        int condition = headers.indexOf("If-None-Match");
        List<String> conditions = condition < 0 ? List.of() : List.copyOf(headers.subList(condition, condition + 2));
        if (condition >= 0) {
            headers.subList(condition, condition + 2).clear();
        }
        Optional<String> upload = createUpload(attempt, headers);
        if (upload.isEmpty()) {
            return;
        }
        Optional<Attempt> source = history.recentVersion(bucket, key(), random);
        List<String> tags = new ArrayList<>();
        if (source.isPresent() && random.nextInt(3) == 0) {
            attempt.with(BYTES, bytesOf(source.get()));
            Response copied = part(attempt, upload.get(), 1, NOTHING, "x-amz-copy-source", copySource(source.get()));
            Matcher tag = Pattern.compile("<ETag>(.*?)</ETag>").matcher(copied.text());
            if (tag.find()) {
                tags.add(tag.group(1));
            }
        } else {
            attempt.with(BYTES, String.valueOf(attempt.number()));
            int first = random.nextInt(8) == 0 ? PART : 0;
            byte[] body = body(attempt.number(), first + 10_000);
            if (first > 0) {
                tags.add(part(attempt, upload.get(), 1, Arrays.copyOf(body, first))
                        .header("etag", ""));
            }
            tags.add(part(attempt, upload.get(), tags.size() + 1, Arrays.copyOfRange(body, first, body.length))
                    .header("etag", ""));
        }
        StringBuilder document = new StringBuilder("<CompleteMultipartUpload>");
        for (int i = 0; i < tags.size(); i++) {
            document.append("<Part><PartNumber>" + (i + 1) + "</PartNumber><ETag>")
                    .append(tags.get(i))
                    .append("</ETag></Part>");
        }
        created(
                attempt,
                send(
                        attempt,
                        "POST",
                        "uploadId=" + upload.get(),
                        document.append("</CompleteMultipartUpload>").toString().getBytes(StandardCharsets.UTF_8),
                        conditions.toArray(String[]::new)));
    }

    /** Nothing can be visible before the upload is completed. */
    private Optional<String> createUpload(Attempt attempt, List<String> headers) throws IOException {
        attempt.end(Outcome.REFUSED);
        Response created = requests.send(
                "POST", bucket, attempt.target().key(), "uploads", NOTHING, headers.toArray(String[]::new));
        Matcher upload = UPLOAD.matcher(created.text());
        return upload.find() ? Optional.of(upload.group(1)) : Optional.empty();
    }

    private Response part(Attempt attempt, String upload, int number, byte[] body, String... headers)
            throws IOException {
        return requests.send(
                "PUT", bucket, attempt.target().key(), "partNumber=" + number + "&uploadId=" + upload, body, headers);
    }

    void abortUpload() throws IOException {
        Attempt attempt = begin(Target.unknownVersion(bucket, key()));
        Optional<String> upload = createUpload(attempt, settings(attempt));
        if (upload.isPresent()) {
            part(attempt, upload.get(), 1, body(attempt.number(), 1_000));
            requests.send("DELETE", bucket, attempt.target().key(), "uploadId=" + upload.get(), NOTHING);
        }
    }

    void delete() throws IOException {
        String key = key();
        Optional<Attempt> version = history.recentVersion(bucket, key, random);
        if (version.isPresent() && random.nextInt(3) > 0) {
            Attempt attempt = begin(version.get().target()).with(Attempt.CONTENT, ABSENT);
            String query = "versionId=" + attempt.target().version();
            if (isLocked() && random.nextBoolean()) {
                attempt.bypassingGovernance();
                send(attempt, "DELETE", query, NOTHING, "x-amz-bypass-governance-retention", "true");
            } else {
                send(attempt, "DELETE", query, NOTHING);
            }
        } else {
            delete(key);
        }
    }

    private void delete(String key) throws IOException {
        Attempt attempt = begin(Target.unknownVersion(bucket, key)).with(Attempt.CONTENT, Attempt.DELETE_MARKER);
        Response deleted = send(attempt, "DELETE", "", NOTHING);
        if (attempt.outcome() == Outcome.DONE
                && deleted.header("x-amz-delete-marker", "").isEmpty()) {
            attempt.with(Attempt.CONTENT, ABSENT);
        }
        created(attempt, deleted);
    }

    /** Deletes a key first, so that there is something to bring back. */
    void undelete() throws IOException {
        String key = key();
        delete(key);
        ofHistory().undelete(key);
    }

    void deleteSeveral() throws IOException {
        List<Attempt> deletions = KEYS.stream()
                .flatMap(key -> history.recentVersion(bucket, key, random).stream())
                .limit(2)
                .map(version -> begin(version.target()).with(Attempt.CONTENT, ABSENT))
                .toList();
        if (deletions.isEmpty()) {
            return;
        }
        StringBuilder document = new StringBuilder("<Delete>");
        for (Attempt deletion : deletions) {
            document.append("<Object><Key>" + deletion.target().key().replace("&", "&amp;") + "</Key><VersionId>")
                    .append(deletion.target().version())
                    .append("</VersionId></Object>");
        }
        byte[] body = document.append("</Delete>").toString().getBytes(StandardCharsets.UTF_8);
        Response response = requests.send("POST", bucket, "", "delete", body, "Content-MD5", md5(body));
        long deleted = DELETED.matcher(response.text()).results().count();
        long locked = LOCKED_VERSION.matcher(response.text()).results().count();
        Outcome outcome = deleted == deletions.size()
                ? Outcome.DONE
                : locked == deletions.size() ? Outcome.REFUSED : Outcome.UNKNOWN;
        deletions.forEach(deletion -> deletion.end(outcome));
    }

    private static String md5(byte[] body) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(body));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sends a change of a version that exists. */
    private void change(
            String subResource, String method, String property, String value, String body, String... headers)
            throws IOException {
        Optional<Attempt> version = history.recentVersion(bucket, key(), random);
        if (version.isPresent()) {
            Attempt attempt = begin(version.get().target()).with(property, value);
            send(
                    attempt,
                    method,
                    subResource + "&versionId=" + attempt.target().version(),
                    body.getBytes(StandardCharsets.UTF_8),
                    headers);
        }
    }

    void tag() throws IOException {
        String value = "n" + history.size();
        change(
                "tagging",
                "PUT",
                Attempt.TAGS,
                value,
                "<Tagging><TagSet><Tag><Key>state</Key><Value>" + value + "</Value></Tag></TagSet></Tagging>");
    }

    void removeTags() throws IOException {
        change("tagging", "DELETE", Attempt.TAGS, ABSENT, "");
    }

    void hold() throws IOException {
        String status = random.nextBoolean() ? "ON" : "OFF";
        change(
                "legal-hold",
                "PUT",
                Attempt.LEGAL_HOLD,
                status,
                "<LegalHold><Status>" + status + "</Status></LegalHold>");
    }

    void retain() throws IOException {
        String mode = random.nextInt(10) == 0 ? "COMPLIANCE" : "GOVERNANCE";
        Instant end = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(2 + random.nextInt(20), ChronoUnit.DAYS);
        boolean removes = random.nextInt(5) == 0;
        change(
                "retention",
                "PUT",
                Attempt.RETENTION,
                removes ? ABSENT : mode + " " + end,
                removes
                        ? "<Retention/>"
                        : "<Retention><Mode>" + mode + "</Mode><RetainUntilDate>" + end
                                + "</RetainUntilDate></Retention>",
                "x-amz-bypass-governance-retention",
                "true");
    }

    /** @param key empty for the bucket */
    void putAcl(String key) throws IOException {
        String acl = random.nextBoolean() ? "private" : "public-read";
        if (key.isEmpty()) {
            Attempt attempt = begin(Target.bucket(bucket)).with(Attempt.ACL, acl);
            send(attempt, "PUT", "acl", NOTHING, "x-amz-acl", acl);
        } else {
            change("acl", "PUT", Attempt.ACL, acl, "", "x-amz-acl", acl);
        }
    }

    void putSetting(String setting, String document, List<String> values) throws IOException {
        if (setting.equals("versioning") && bucket.startsWith(UNVERSIONED)) {
            return;
        }
        // Settings are not replicated, and the other site refuses locked versions until it has object lock too.
        if (setting.equals("object-lock") && bucket.startsWith(REPLICATED)) {
            return;
        }
        Attempt attempt = begin(Target.bucket(bucket));
        String value = values.isEmpty() ? "n" + attempt.number() : oneOf(values);
        if (!value.equals("Suspended") || bucket.startsWith(SUSPENDABLE)) {
            attempt.with(setting, value);
        }
        byte[] body = document.replace("%s", value).replace("BUCKET", bucket).getBytes(StandardCharsets.UTF_8);
        send(attempt, "PUT", setting, body);
    }

    void deleteSetting(String setting) throws IOException {
        send(begin(Target.bucket(bucket)).with(setting, ABSENT), "DELETE", setting, NOTHING);
    }

    /** Creates or deletes a bucket without objects. */
    void changeAnotherBucket(String method) throws IOException {
        Target another = Target.bucket(anotherOf(bucket));
        Attempt attempt = begin(another).with(Attempt.CONTENT, method.equals("PUT") ? Attempt.EXISTS : ABSENT);
        send(attempt, method, "", NOTHING);
    }

    static String anotherOf(String bucket) {
        return bucket + "-empty";
    }
}
