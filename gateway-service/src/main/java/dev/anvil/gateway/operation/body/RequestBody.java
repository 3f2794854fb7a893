package dev.anvil.gateway.operation.body;

import dev.anvil.model.Checksum;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * The body of a request. Nothing is read, and a client with {@code Expect: 100-continue} is not told to send it, before
 * it is opened.
 */
public interface RequestBody {
    /** Returns the decoded length, or empty if the client did not declare it. */
    OptionalLong length();

    /** Returns the algorithm of the checksum that the client sends or requests. */
    Optional<Checksum.Algorithm> declaredChecksum();

    /**
     * Opens the decoded body. Can be called once.
     *
     * @param additional the checksums to compute in addition to MD5 and the declared one
     */
    BodyStream open(Set<Checksum.Algorithm> additional);

    /** Opens the raw body for forwarding, neither decoded nor verified. Can be called once. */
    FailureTrackingInputStream openRaw() throws IOException;

    default UploadPace pace() {
        return UploadPace.NONE;
    }

    default BodyStream open() {
        return open(Set.of());
    }

    /**
     * Returns a whole small body after verifying it. Throws EntityTooLarge or MaxMessageLengthExceeded if it is longer
     * than {@code limit}.
     */
    byte[] readFully(int limit);

    /**
     * Parses a document as a stream, and verifies the declared digests of the body. If they do not match, that error is
     * thrown instead of any error of the parser.
     */
    default <T> T readDocument(int limit, Function<InputStream, T> parser) {
        return parser.apply(new ByteArrayInputStream(readFully(limit)));
    }

    /** The same for requests whose checksum headers do not refer to their body. */
    default <T> T readDocumentWithoutChecksum(int limit, Function<InputStream, T> parser) {
        return readDocument(limit, parser);
    }
}
