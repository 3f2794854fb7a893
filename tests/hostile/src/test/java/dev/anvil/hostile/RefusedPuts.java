package dev.anvil.hostile;

import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Sends uploads with a failing condition, a wrong checksum or an incomplete body. None of their data may remain on the
 * drives.
 */
final class RefusedPuts implements Attack {
    private static final int PUTS = 20;
    private static final int BYTES = 200_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Target target;
    private final Violations violations;

    RefusedPuts(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        byte[] body = new byte[BYTES];
        for (int i = 0; i < PUTS && !deadline.hasPassed(); i++) {
            Map<String, String> wrong = switch (random.nextInt(4)) {
                case 0 -> Map.of("if-none-match", "*");
                case 1 -> Map.of("if-match", "\"0123456789abcdef0123456789abcdef\"");
                case 2 -> Map.of("content-md5", "1B2M2Y8AsgTpgAmY7PhCfg==");
                default -> Map.of("x-amz-checksum-crc32", "AAAAAA==");
            };
            Map<String, String> headers = new java.util.HashMap<>(wrong);
            headers.put("content-length", Integer.toString(BYTES));
            String head = target.credentials().head("PUT", "/public/small", "", headers);
            try (RawConnection connection = new RawConnection(target.s3Port(i))) {
                connection.send(head).send(body);
                int status = connection.status(TIMEOUT);
                violations.check(status, head);
                if (status == 200) {
                    throw new AssertionError("a put that must be refused was accepted: " + head);
                }
            } catch (SocketException _) {
                // Refused before its body was read.
            }
            deadline.pause(PAUSE);
        }
    }
}
