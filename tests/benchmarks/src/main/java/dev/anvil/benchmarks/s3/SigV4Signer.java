package dev.anvil.benchmarks.s3;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * SigV4 with an unsigned payload. The SDK's signer would need more CPU time per request than the store needs for a
 * small GET, and this program shares its cores with the store. The key is derived only once a day.
 */
final class SigV4Signer {
    static final String UNSIGNED = "UNSIGNED-PAYLOAD";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final S3BenchmarkCommand.Target target;
    private volatile DayKey dayKey;
    private volatile Timestamp timestamp = Timestamp.of(0);

    SigV4Signer(S3BenchmarkCommand.Target target) {
        this.target = target;
        this.dayKey = derive(TIME.format(Instant.now()).substring(0, 8));
    }

    /** Created once and then cloned, because creating a Mac and setting its key costs more than signing. */
    private record DayKey(String day, Mac mac) {}

    private record Timestamp(long second, String text) {
        static Timestamp of(long second) {
            return new Timestamp(second, TIME.format(Instant.ofEpochSecond(second)));
        }
    }

    /** The value of the Authorization header and the time for which it is valid. */
    record Signed(String authorization, String time) {}

    /** @param copySource the value of the header x-amz-copy-source, or empty */
    Signed sign(String method, String path, String query, String host, String copySource) {
        String time = now();
        String day = time.substring(0, 8);
        DayKey key = dayKey;
        if (!key.day().equals(day)) {
            key = derive(day);
            dayKey = key;
        }
        String scope = day + "/" + target.region() + "/s3/aws4_request";
        String copied = copySource.isEmpty() ? "" : "\nx-amz-copy-source:" + copySource;
        String token = target.sessionToken();
        String names = "host;x-amz-content-sha256" + (copied.isEmpty() ? "" : ";x-amz-copy-source") + ";x-amz-date"
                + (token.isEmpty() ? "" : ";x-amz-security-token");
        String canonical = method + "\n" + path + "\n" + query + "\nhost:" + host + "\nx-amz-content-sha256:" + UNSIGNED
                + copied + "\nx-amz-date:" + time + (token.isEmpty() ? "" : "\nx-amz-security-token:" + token) + "\n\n"
                + names + "\n" + UNSIGNED;
        String toSign = "AWS4-HMAC-SHA256\n" + time + "\n" + scope + "\n" + hex(sha256(canonical));
        return new Signed(
                "AWS4-HMAC-SHA256 Credential=" + target.accessKey() + "/" + scope
                        + ", SignedHeaders=" + names + ", Signature="
                        + hex(hmac(key.mac(), toSign)),
                time);
    }

    private String now() {
        long second = Instant.now().getEpochSecond();
        Timestamp current = timestamp;
        if (current.second() != second) {
            current = Timestamp.of(second);
            timestamp = current;
        }
        return current.text();
    }

    private DayKey derive(String day) {
        byte[] key = ("AWS4" + target.secretKey()).getBytes(StandardCharsets.UTF_8);
        for (String step : new String[] {day, target.region(), "s3", "aws4_request"}) {
            key = hmac(createMac(key), step);
        }
        return new DayKey(day, createMac(key));
    }

    private static Mac createMac(byte[] key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] hmac(Mac mac, String text) {
        try {
            return ((Mac) mac.clone()).doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
