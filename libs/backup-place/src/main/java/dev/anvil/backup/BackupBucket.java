package dev.anvil.backup;

import dev.anvil.backup.BackupPlace.StoredFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.s3.S3DocumentLimit;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DefaultRetention;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRule;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Backups in a bucket of another S3 store. Each request transfers one piece from memory, so it can be repeated.
 *
 * <p>Under object lock, a thief of the key can only add delete markers and versions. Markers are ignored, because Anvil
 * deletes versions and creates none. Callers skip the versions that fail their verification, and {@code
 * ANVIL_BACKUP_AS_OF} hides those of a thief who has the encryption key too.
 */
final class BackupBucket implements BackupPlace {
    private static final String CA = "ANVIL_BACKUP_CA";
    private static final String AS_OF = "ANVIL_BACKUP_AS_OF";
    private static final int PIECE_BYTES = 8 << 20;

    /** S3 allows 10,000. The rest is a reserve for a wrong estimate. */
    private static final int PLANNED_PARTS = 8_000;

    private static final int MAX_PAGES = 250;
    private static final int MORE_PAGES_AFTER_AN_ATTACK = 1_000;
    private static final int MAX_FILES = 250_000;

    /** The answers of stores that lack a feature, and of those whose key may not ask for it. */
    private static final Set<Integer> UNSUPPORTED = Set.of(400, 403, 404, 405, 501);

    private static final int NOT_FOUND = 404;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int DAYS_PER_YEAR = 366;

    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(15);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(30);

    private final String address;
    private final String bucket;
    private final String prefix;
    private final InstantSource clock;
    private final Instant asOf;
    private final S3Client s3;
    private final Supplier<Boolean> hasVersions = SingletonSupplier.of(this::readHasVersions);
    private final Supplier<Optional<DefaultRetention>> retention = SingletonSupplier.of(this::readRetention);

    BackupBucket(String address, Map<String, String> variables, InstantSource clock) {
        this.clock = clock;
        URI url = URI.create(address);
        String[] path = (url.getPath() + "/").split("/", 3);
        TrustedAuthorities authorities = new TrustedAuthorities(CA, variables.getOrDefault(CA, ""));
        String region = variables.getOrDefault("ANVIL_BACKUP_REGION", "");
        this.address = address;
        this.bucket = path[1];
        this.prefix = path[2];
        this.asOf = parseAsOf(variables.getOrDefault(AS_OF, ""));
        this.s3 = S3Client.builder()
                .addPlugin(LegacyMd5Plugin.create())
                .endpointOverride(url.resolve("/"))
                .region(region.isBlank() ? Region.US_EAST_1 : Region.of(region))
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(
                        required(variables, "ANVIL_BACKUP_ACCESS_KEY"),
                        required(variables, "ANVIL_BACKUP_SECRET_KEY"))))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(
                        client -> client.apiCallTimeout(REQUEST_TIMEOUT).addExecutionInterceptor(new S3DocumentLimit()))
                .httpClientBuilder(Apache5HttpClient.builder().tlsTrustManagersProvider(authorities::trustManagers))
                .build();
    }

    private static String required(Map<String, String> variables, String name) {
        String value = variables.getOrDefault(name, "");
        if (value.isBlank()) {
            throw new InvalidSettingException(name, "not set", "set the key for the bucket of the backups");
        }
        return value;
    }

    private static Instant parseAsOf(String time) {
        try {
            return time.isBlank() ? Instant.MAX : Instant.parse(time);
        } catch (DateTimeParseException _) {
            throw new InvalidSettingException(AS_OF, "'" + time + "'", "give a time such as 2027-01-31T18:00:00Z");
        }
    }

    private boolean readHasVersions() {
        return ifSupported(() -> s3.getBucketVersioning(request -> request.bucket(bucket))
                        .status())
                .isPresent();
    }

    private Optional<DefaultRetention> readRetention() {
        return ifSupported(() -> s3.getObjectLockConfiguration(request -> request.bucket(bucket))
                        .objectLockConfiguration())
                .map(ObjectLockConfiguration::rule)
                .map(ObjectLockRule::defaultRetention);
    }

    private static <T> Optional<T> ifSupported(Supplier<T> question) {
        try {
            return Optional.ofNullable(question.get());
        } catch (S3Exception e) {
            if (UNSUPPORTED.contains(e.statusCode())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public List<StoredFile> list(String folder) {
        if (hasVersions.get()) {
            return versions(folder);
        }
        if (!asOf.equals(Instant.MAX)) {
            throw new InvalidSettingException(AS_OF, "set", "remove it, because " + address + " shows no versions");
        }
        List<StoredFile> files = new ArrayList<>();
        int pages = 0;
        for (ListObjectsV2Response page : s3.listObjectsV2Paginator(
                request -> request.bucket(bucket).prefix(prefix + folder).delimiter("/"))) {
            requireBounded(++pages, files.size());
            page.contents()
                    .forEach(object -> files.add(listed(object.key(), object.size(), "", object.lastModified())));
        }
        return files;
    }

    /** Returns the versions of each file from the newest to the oldest. */
    private List<StoredFile> versions(String beginning) {
        List<StoredFile> files = new ArrayList<>();
        int pages = 0;
        for (ListObjectVersionsResponse page : s3.listObjectVersionsPaginator(
                request -> request.bucket(bucket).prefix(prefix + beginning).delimiter("/"))) {
            // The versions that a thief has added must not keep a restore from finding the earlier ones.
            requireBounded(++pages / (asOf.equals(Instant.MAX) ? 1 : MORE_PAGES_AFTER_AN_ATTACK), files.size());
            page.versions().stream()
                    .map(one -> listed(one.key(), one.size(), one.versionId(), one.lastModified()))
                    .filter(version -> !version.modified().isAfter(asOf))
                    .forEach(files::add);
        }
        return files;
    }

    private StoredFile listed(
            @Nullable String key, @Nullable Long size, @Nullable String version, @Nullable Instant modified) {
        if (key == null || !key.startsWith(prefix) || size == null || version == null || modified == null) {
            throw SdkClientException.create("the listing of the store is malformed");
        }
        return new StoredFile(key.substring(prefix.length()), size, version, modified);
    }

    private void requireBounded(int pages, int files) {
        if (pages > MAX_PAGES || files > MAX_FILES) {
            throw new CommandFailure(address + " lists too many objects: give the backups a folder of their own");
        }
    }

    @Override
    public StoredFile write(String path, long estimatedBytes, Source source)
            throws IOException, SQLException, InterruptedException {
        String key = writableKey(path);
        String upload = beginUpload(key);
        List<CompletedPart> parts = new ArrayList<>();
        AtomicLong written = new AtomicLong();
        PieceOutputStream out = new PieceOutputStream(
                Math.toIntExact(Math.max(PIECE_BYTES, estimatedBytes / PLANNED_PARTS)), (bytes, length) -> {
                    parts.add(uploadPart(key, upload, parts.size() + 1, bytes, length));
                    written.addAndGet(length);
                });
        source.writeTo(out);
        out.finish();
        String version = s3.completeMultipartUpload(request ->
                        request.bucket(bucket).key(key).uploadId(upload).multipartUpload(whole -> whole.parts(parts)))
                .versionId();
        return new StoredFile(path, written.get(), Objects.requireNonNullElse(version, ""), clock.instant());
    }

    private String writableKey(String path) {
        if (!asOf.equals(Instant.MAX)) {
            throw new InvalidSettingException(AS_OF, "set", "remove it, because it is only meant for restores");
        }
        return prefix + path;
    }

    private String beginUpload(String key) {
        return s3.createMultipartUpload(request -> request.bucket(bucket).key(key))
                .uploadId();
    }

    private CompletedPart uploadPart(String key, String upload, int number, byte[] bytes, int length) {
        String etag = s3.uploadPart(
                        request -> request.bucket(bucket)
                                .key(key)
                                .uploadId(upload)
                                .partNumber(number)
                                .contentMD5(md5(bytes, length)),
                        body(bytes, length))
                .eTag();
        return CompletedPart.builder().partNumber(number).eTag(etag).build();
    }

    @Override
    public StoredFile write(String path, byte[] content, int length) {
        String version = s3.putObject(
                        request -> request.bucket(bucket).key(writableKey(path)).contentMD5(md5(content, length)),
                        body(content, length))
                .versionId();
        return new StoredFile(path, length, Objects.requireNonNullElse(version, ""), clock.instant());
    }

    /** With a digest, the store refuses an upload that was changed on its way. Object lock requires one. */
    private static String md5(byte[] bytes, int length) {
        MessageDigest md5 = Hashes.digest("MD5");
        md5.update(bytes, 0, length);
        return Base64.getEncoder().encodeToString(md5.digest());
    }

    private static RequestBody body(byte[] bytes, int length) {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(bytes, 0, length), length, "application/octet-stream");
    }

    @Override
    public byte[] read(String path, String version, long offset, int length) throws IOException {
        try {
            return s3.getObject(
                    request -> request.bucket(bucket)
                            .key(prefix + path)
                            .versionId(version.isEmpty() ? null : version)
                            .range("bytes=" + offset + "-" + (offset + length - 1)),
                    (_, body) -> {
                        byte[] bytes = new byte[length];
                        int count = body.readNBytes(bytes, 0, length);
                        if (body.read() >= 0) {
                            // Closing the stream would read the rest.
                            body.abort();
                            throw SdkClientException.create(
                                    "the answer of the store is longer than the requested range");
                        }
                        return count == length ? bytes : Arrays.copyOf(bytes, count);
                    });
        } catch (S3Exception e) {
            return switch (e.statusCode()) {
                case RANGE_NOT_SATISFIABLE -> new byte[0];
                case NOT_FOUND -> throw new NoSuchFileException(address + "/" + path);
                default -> throw e;
            };
        }
    }

    @Override
    public boolean delete(String path) {
        String key = writableKey(path);
        s3.listMultipartUploads(request -> request.bucket(bucket).prefix(key))
                .uploads()
                .forEach(upload -> abortUpload(key, upload.uploadId()));
        if (!hasVersions.get()) {
            s3.deleteObject(request -> request.bucket(bucket).key(key));
            return true;
        }
        // The oldest version goes first, so that an interruption does not uncover it.
        List<String> versions = versions(path).reversed().stream()
                .filter(file -> file.path().equals(path))
                .map(StoredFile::version)
                .toList();
        if (versions.stream().anyMatch(version -> isLocked(key, version))) {
            return false;
        }
        versions.forEach(version ->
                s3.deleteObject(request -> request.bucket(bucket).key(key).versionId(version)));
        return true;
    }

    /** A refused deletion would not tell a lock from a missing permission. */
    private boolean isLocked(String key, String version) {
        HeadObjectResponse head =
                s3.headObject(request -> request.bucket(bucket).key(key).versionId(version));
        Instant until = head.objectLockRetainUntilDate();
        return (until != null && until.plus(CLOCK_TOLERANCE).isAfter(clock.instant()))
                || head.objectLockLegalHoldStatus() == ObjectLockLegalHoldStatus.ON;
    }

    private void abortUpload(String key, String upload) {
        s3.abortMultipartUpload(request -> request.bucket(bucket).key(key).uploadId(upload));
    }

    @Override
    public Optional<Duration> lockPeriod() {
        return retention
                .get()
                .map(rule -> Duration.ofDays(
                        rule.years() != null
                                ? (long) DAYS_PER_YEAR * rule.years()
                                : Objects.requireNonNullElse(rule.days(), 0)))
                .filter(Duration::isPositive);
    }

    @Override
    public void extendLock(String path, String version, Instant until) {
        ObjectLockRetentionMode mode = retention.get().orElseThrow().mode();
        s3.putObjectRetention(request -> request.bucket(bucket)
                .key(writableKey(path))
                .versionId(version)
                .retention(lock -> lock.mode(mode).retainUntilDate(until)));
    }

    @Override
    public boolean isInOwnStore(String path, Callable<Boolean> findsUpload) throws IOException {
        String key = writableKey(path);
        String upload = beginUpload(key);
        try {
            return findsUpload.call();
        } catch (Exception e) {
            throw new IOException(FailureMessage.of(e), e);
        } finally {
            abortUpload(key, upload);
        }
    }

    @Override
    public void close() {
        s3.close();
    }
}
