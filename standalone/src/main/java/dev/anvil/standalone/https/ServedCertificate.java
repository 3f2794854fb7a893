package dev.anvil.standalone.https;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file with the certificate and the key that the gateway and the console serve, and which they load again when it
 * changes. It is replaced atomically and only with checked content. Its first line names the source.
 */
public record ServedCertificate(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(ServedCertificate.class);

    public static ServedCertificate in(DataFolder folder) {
        return new ServedCertificate(folder.root().resolve("https").resolve("served.pem"));
    }

    /** Returns the stored certificate if it came from this source. */
    public Optional<ServerCertificate> from(CertificateSource source) {
        return read(heading(source.description()));
    }

    boolean isPresent() {
        return read("").isPresent();
    }

    private Optional<ServerCertificate> read(String heading) {
        try {
            return Files.exists(file) && CertificateFiles.text(file).startsWith(heading)
                    ? Optional.of(new CertificateFiles(file, file).read())
                    : Optional.empty();
        } catch (CertificateException e) {
            LOG.warn("The stored certificate is damaged and will be replaced: {}", e.getMessage());
            return Optional.empty();
        }
    }

    void replace(String source, ServerCertificate certificate) throws IOException, CertificateException {
        write(heading(source) + certificate.chainAsPem() + certificate.keyAsPem());
    }

    /** Returns the content in one line, for a node that joins. */
    public String encoded() {
        try {
            return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void replaceWithEncoded(String content) throws IOException {
        write(new String(Base64.getDecoder().decode(content), StandardCharsets.UTF_8));
    }

    private void write(String content) throws IOException {
        Files.createDirectories(file.getParent());
        DurableFile.write(file, content);
    }

    private static String heading(String source) {
        return "# " + source + "\n";
    }
}
