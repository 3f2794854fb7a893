package dev.anvil.standalone.https;

import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.springframework.boot.ssl.pem.PemContent;

/** The PEM files of a certificate with its chain and of its key. They can be the same file. */
public record CertificateFiles(Path certificate, Path key) implements CertificateSource {
    private static final int MAX_BYTES = 256 << 10;
    private static final Pattern BLOCK = Pattern.compile("(?s)-----BEGIN ([A-Z ]+)-----.*?-----END \\1-----");

    @Override
    public String description() {
        return certificate + " and " + key;
    }

    /** Reads the files, and fails with a message that names the file if clients could not use them. */
    public ServerCertificate readUsable(Instant now) throws CertificateException {
        ServerCertificate found = read();
        requireUsable(found, now);
        return found;
    }

    void requireUsable(ServerCertificate found, Instant now) throws CertificateException {
        found.requireUsable("the certificate in " + certificate, "the key in " + key, now);
    }

    ServerCertificate read() throws CertificateException {
        return new ServerCertificate(
                parse(certificate, "certificate", PemContent::getCertificates),
                parse(key, "unencrypted private key", content -> Objects.requireNonNull(content.getPrivateKey())));
    }

    private static <T> T parse(Path file, String expected, Function<PemContent, T> parser) throws CertificateException {
        String text = text(file);
        // The parser would skip an incomplete block, and accept a part of the chain.
        if (BLOCK.matcher(text).replaceAll("").lines().anyMatch(line -> line.startsWith("-"))) {
            throw new CertificateException(file + " is incomplete");
        }
        try {
            return parser.apply(Objects.requireNonNull(PemContent.of(text)));
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw new CertificateException(file + " contains no " + expected + " in the PEM format", e);
        }
    }

    static String text(Path file) throws CertificateException {
        try {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new CertificateException(
                        file + " is not a file that the user " + System.getProperty("user.name") + " can read");
            }
            if (Files.size(file) > MAX_BYTES) {
                throw new CertificateException(file + " is too large for a certificate or a key");
            }
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new CertificateException(file + " cannot be read (" + FailureMessage.of(e) + ")", e);
        }
    }
}
