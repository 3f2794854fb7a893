package dev.anvil.hostile;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Asks the ports for the sockets of long shards, and then sends rubbish, a part of a handshake, or nothing. */
record ShardSocketProbes(Target target) implements Attack {
    private static final byte[] PREFIX = "ANVS".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] START_OF_LONG_RECORD = {22, 3, 1, 63, 0, 1};
    private static final byte[] LONGEST_FRAME = {127, -1, -1, -1, 127, -1, -1, -1};

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        List<RawConnection> held = new ArrayList<>();
        try {
            while (held.size() < 3 * Many.CONNECTIONS && !deadline.hasPassed()) {
                URI port =
                        target.services().get(random.nextInt(target.services().size()));
                // The prefix comes before TLS.
                held.add(new RawConnection(URI.create("http://" + port.getAuthority())).send(PREFIX));
                if (random.nextBoolean()) {
                    continueWith(held.get(random.nextInt(held.size())), random);
                }
            }
        } finally {
            for (RawConnection connection : held) {
                connection.close();
            }
        }
    }

    private static void continueWith(RawConnection connection, SplittableRandom random) {
        byte[] rubbish = new byte[random.nextInt(2_000)];
        random.nextBytes(rubbish);
        try {
            connection.send(
                    List.of(rubbish, START_OF_LONG_RECORD, LONGEST_FRAME).get(random.nextInt(3)));
        } catch (IOException _) {
            // The suite has closed the connection, as it should.
        }
    }
}
