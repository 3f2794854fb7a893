package dev.anvil.testkit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Ports for servers that start later. They stay free until then: they are below the range of outgoing connections, and
 * come from blocks that this JVM has reserved against other test JVMs by listening on their first port.
 */
public final class FreePorts {
    private static final int FIRST = 20_000;
    private static final int END = 32_000;
    private static final int BLOCK = 200;

    /** Open until the JVM ends. */
    private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();

    private static int next = FIRST;
    private static int endOfBlock = FIRST;

    private FreePorts() {}

    public static int one() {
        return consecutive(1);
    }

    /** Returns the first of several ports that are free for TCP and UDP. */
    public static synchronized int consecutive(int count) {
        while (true) {
            if (next + count > endOfBlock) {
                reserveBlock();
            }
            int first = next;
            next += count;
            if (IntStream.range(first, next).allMatch(FreePorts::isFree)) {
                return first;
            }
        }
    }

    private static void reserveBlock() {
        for (int first = endOfBlock; first < END; first += BLOCK) {
            try {
                RESERVATIONS.add(new ServerSocket(first, 1, InetAddress.getLoopbackAddress()));
                next = first + 1;
                endOfBlock = first + BLOCK;
                return;
            } catch (IOException _) {
                // Another JVM has this block.
            }
        }
        throw new IllegalStateException("no free ports are left below " + END);
    }

    private static boolean isFree(int port) {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                DatagramSocket _ = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
