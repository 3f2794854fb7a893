package dev.anvil.hostile;

import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Sends XML with many tiny elements, deep nesting, endless text and entities, signed and anonymous, several at once. In
 * a parser that builds a tree, four bytes of XML become more than a hundred bytes of heap.
 */
final class HugeDocuments implements Attack {
    private static final int AT_ONCE = 8;
    private static final int BYTES = 8 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final List<String> DOCUMENTS = List.of(
            "<a/>",
            "<a>",
            "<a b='c'/>",
            "<Object><Key>k</Key></Object>",
            "<Part><PartNumber>1</PartNumber><ETag>e</ETag></Part>",
            "<Tag><Key>k</Key><Value/></Tag>",
            "&lt;");

    /** Method and target of the operations that read a document. */
    private static final List<List<String>> OPERATIONS = List.of(
            List.of("POST", "/public", "delete"),
            List.of("POST", "/public/small", "uploadId=" + "0".repeat(32)),
            List.of("PUT", "/public", "lifecycle"),
            List.of("PUT", "/public", "cors"),
            List.of("PUT", "/public", "tagging"),
            List.of("PUT", "/public/small", "tagging"),
            List.of("PUT", "/public/small", "acl"),
            List.of("POST", "/public/small", "restore"),
            List.of("PUT", "/another", ""));

    private final Target target;
    private final Violations violations;

    HugeDocuments(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        List<RawConnection> connections = new ArrayList<>();
        // Every second round uses the operation that anonymous clients can reach if a bucket is public.
        List<String> operation = OPERATIONS.get(random.nextBoolean() ? 0 : random.nextInt(OPERATIONS.size()));
        byte[] document = document(random);
        String head = head(operation, document, random.nextBoolean());
        try {
            for (int i = 0; i < AT_ONCE; i++) {
                connections.add(new RawConnection(target.s3Port(i)).send(head));
            }
            // All but the last bytes first, so that the documents are in memory together.
            for (int part = 0; part < 2; part++) {
                int from = part * (document.length - 1);
                int to = part == 0 ? document.length - 1 : document.length;
                byte[] bytes = Arrays.copyOfRange(document, from, to);
                for (RawConnection connection : connections) {
                    send(connection, bytes);
                }
            }
            for (RawConnection connection : connections) {
                violations.check(status(connection), head);
            }
        } finally {
            for (RawConnection connection : connections) {
                connection.close();
            }
        }
        deadline.pause(PAUSE);
    }

    private static byte[] document(SplittableRandom random) {
        String element = DOCUMENTS.get(random.nextBoolean() ? 0 : random.nextInt(DOCUMENTS.size()));
        String document = "<Delete>" + element.repeat(BYTES / element.length() - 10) + "</Delete>";
        return document.getBytes(StandardCharsets.US_ASCII);
    }

    private String head(List<String> operation, byte[] document, boolean anonymous) {
        String length = Integer.toString(document.length);
        String md5 = md5(document);
        if (anonymous) {
            return operation.get(0) + " " + operation.get(1) + "?" + operation.get(2) + " HTTP/1.1\r\nHost: "
                    + target.s3().getAuthority() + "\r\nContent-Length: " + length + "\r\nContent-MD5: " + md5
                    + "\r\n\r\n";
        }
        return target.credentials()
                .head(
                        operation.get(0),
                        operation.get(1),
                        operation.get(2),
                        Map.of("content-length", length, "content-md5", md5));
    }

    /** A document without this header is refused before it is read. */
    static String md5(byte[] document) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(document));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK lacks MD5", e);
        }
    }

    private static void send(RawConnection connection, byte[] bytes) throws IOException {
        try {
            connection.send(bytes);
        } catch (SocketException _) {
            // Refused before its body was read.
        }
    }

    private static int status(RawConnection connection) throws IOException {
        try {
            return connection.status(TIMEOUT);
        } catch (SocketException _) {
            return 0;
        }
    }
}
