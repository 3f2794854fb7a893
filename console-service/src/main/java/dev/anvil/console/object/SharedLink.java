package dev.anvil.console.object;

import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import io.nayuki.qrcodegen.QrCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpStatus;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;

/**
 * A presigned link.
 *
 * @param expires when the link, or the temporary credentials that signed it, expire
 * @param code the modules of the QR code as the path of an SVG image
 */
public record SharedLink(String url, Instant expires, int codeSize, String code) {
    /** The longest lifetime that S3 allows. */
    private static final int MAX_SECONDS = 604_800;

    private static final Pattern LOOPBACK = Pattern.compile("https?://(localhost|127(\\.\\d+){3}|\\[::1])[:/]");

    static SharedLink create(
            S3ClientFactory s3,
            ConsoleSession session,
            String bucket,
            String key,
            String version,
            int seconds,
            Instant now) {
        if (seconds < 1 || seconds > MAX_SECONDS) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST, "The lifetime is not valid", "A link can be valid for up to 7 days.");
        }
        GetObjectRequest object = GetObjectRequest.builder()
                .bucket(bucket)
                .key(key)
                .versionId(version.isEmpty() ? null : version)
                .responseContentDisposition(ContentDisposition.inline()
                        .filename(Folder.nameOf(key), StandardCharsets.UTF_8)
                        .build()
                        .toString())
                .build();
        String url = s3.link(session, object, Duration.ofSeconds(seconds));
        QrCode code = QrCode.encodeText(url, QrCode.Ecc.LOW);
        Instant expires = now.plusSeconds(seconds);
        if (session.credentials().sessionToken().isPresent()
                && session.expires().isBefore(expires)) {
            expires = session.expires();
        }
        return new SharedLink(url, expires, code.size, path(code));
    }

    /** Returns whether the link has a loopback address, as it has after a plain {@code anvil up}. */
    public boolean isLocal() {
        return LOOPBACK.matcher(url).lookingAt();
    }

    private static String path(QrCode code) {
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < code.size; y++) {
            for (int x = 0; x < code.size; x++) {
                if (code.getModule(x, y)) {
                    path.append('M').append(x).append(' ').append(y).append("h1v1h-1z");
                }
            }
        }
        return path.toString();
    }
}
