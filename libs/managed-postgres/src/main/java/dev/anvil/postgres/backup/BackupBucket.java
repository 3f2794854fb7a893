package dev.anvil.postgres.backup;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.s3.S3DocumentLimit;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** Backups in a bucket of another S3 store. Each request transfers one piece from memory, so it can be repeated. */
final class BackupBucket implements BackupPlace {
    private static final String CA = "ANVIL_BACKUP_CA";
    private static final int PIECE_BYTES = 8 << 20;

    /** S3 allows 10,000. The rest is a reserve for a wrong estimate. */
    private static final int PLANNED_PARTS = 8_000;

    private static final int MAX_PAGES = 100;
    private static final int MAX_BACKUPS = 100_000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(30);

    private final String address;
    private final String bucket;
    private final String prefix;
    private final S3Client s3;

    BackupBucket(String address, Map<String, String> variables) {
        URI url = URI.create(address);
        String[] path = (url.getPath() + "/").split("/", 3);
        TrustedAuthorities authorities = new TrustedAuthorities(CA, variables.getOrDefault(CA, ""));
        this.address = address;
        this.bucket = path[1];
        this.prefix = path[2];
        this.s3 = S3Client.builder()
                .endpointOverride(url.resolve("/"))
                .region(Region.of(variables.getOrDefault("ANVIL_BACKUP_REGION", "us-east-1")))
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

    @Override
    public String address() {
        return address;
    }

    @Override
    public Map<BackupName, Long> list() {
        Map<BackupName, Long> sizes = new HashMap<>();
        int pages = 0;
        for (ListObjectsV2Response page : s3.listObjectsV2Paginator(
                request -> request.bucket(bucket).prefix(prefix).delimiter("/"))) {
            if (++pages > MAX_PAGES || sizes.size() > MAX_BACKUPS) {
                throw new CommandFailure(address + " lists too many objects: give the backups a folder of their own");
            }
            page.contents()
                    .forEach(object -> BackupName.ofFile(object.key().substring(prefix.length()))
                            .ifPresent(name -> sizes.put(name, object.size())));
        }
        return sizes;
    }

    @Override
    public void write(BackupName name, long estimatedBytes, Source source)
            throws IOException, SQLException, InterruptedException {
        String key = prefix + name.file();
        String upload = s3.createMultipartUpload(
                        request -> request.bucket(bucket).key(key))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        PieceOutputStream out = new PieceOutputStream(
                Math.toIntExact(Math.max(PIECE_BYTES, estimatedBytes / PLANNED_PARTS)),
                (bytes, length) -> parts.add(uploadPart(key, upload, parts.size() + 1, bytes, length)));
        source.writeTo(out);
        out.finish();
        s3.completeMultipartUpload(request ->
                request.bucket(bucket).key(key).uploadId(upload).multipartUpload(whole -> whole.parts(parts)));
    }

    private CompletedPart uploadPart(String key, String upload, int number, byte[] bytes, int length) {
        // Buckets with object lock require a digest.
        MessageDigest md5 = Hashes.digest("MD5");
        md5.update(bytes, 0, length);
        String digest = Base64.getEncoder().encodeToString(md5.digest());
        String etag = s3.uploadPart(
                        request -> request.bucket(bucket)
                                .key(key)
                                .uploadId(upload)
                                .partNumber(number)
                                .contentMD5(digest),
                        RequestBody.fromContentProvider(
                                () -> new ByteArrayInputStream(bytes, 0, length), length, "application/octet-stream"))
                .eTag();
        return CompletedPart.builder().partNumber(number).eTag(etag).build();
    }

    @Override
    public InputStream read(BackupName name) {
        String key = prefix + name.file();
        long size = s3.headObject(request -> request.bucket(bucket).key(key)).contentLength();
        return new PieceInputStream(index -> {
            long first = index * PIECE_BYTES;
            if (first >= size) {
                return new byte[0];
            }
            return s3.getObject(
                    request ->
                            request.bucket(bucket).key(key).range("bytes=" + first + "-" + (first + PIECE_BYTES - 1)),
                    (_, body) -> {
                        byte[] piece = body.readNBytes(PIECE_BYTES);
                        if (body.read() >= 0) {
                            // Closing the stream would read the rest.
                            body.abort();
                            throw SdkClientException.create(
                                    "the answer of the store is longer than the requested range");
                        }
                        return piece;
                    });
        });
    }

    @Override
    public void delete(BackupName name) {
        String key = prefix + name.file();
        s3.deleteObject(request -> request.bucket(bucket).key(key));
        s3.listMultipartUploads(request -> request.bucket(bucket).prefix(key))
                .uploads()
                .forEach(upload -> s3.abortMultipartUpload(
                        request -> request.bucket(bucket).key(key).uploadId(upload.uploadId())));
    }

    @Override
    public void close() {
        s3.close();
    }
}
