package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.TlsRecordClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Sends records with a wrong tag to every port with TLS. A cipher that clears more than its own output changes the
 * bytes of other clients. Those of the well-behaved client are in a buffer only for moments, so some connections also
 * keep an incomplete record there during the whole round.
 */
record CorruptTlsRecords(Target target) implements Attack {
    private static final List<String> CIPHER_SUITES =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");

    private static final int MAX_BYTES = 16_000;

    /** The shared port has the buffers of most other clients, and is attacked more often. */
    private static final int RECORDS_FOR_SHARED_PORT = 5;

    private static final int WAITING = 8;
    private static final String OK = "HTTP/1.1 200";

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        Map<TlsRecordClient, byte[]> waiting = new LinkedHashMap<>();
        try {
            for (int i = 0; i < WAITING; i++) {
                TlsRecordClient client = new TlsRecordClient(
                        SuiteCertificate.CONTEXT, target.api().getPort(), CIPHER_SUITES.getFirst());
                byte[] record = client.encrypt(target.head("GET /public/small").getBytes(StandardCharsets.US_ASCII));
                waiting.put(client, record);
                client.send(record, 0, record.length - 1);
            }
            for (URI port : Stream.concat(Stream.of(target.s3(), target.console()), target.services().stream())
                    .toList()) {
                send(port, random);
                for (int i = 0; i < RECORDS_FOR_SHARED_PORT; i++) {
                    send(target.api(), random);
                }
            }
            waiting.forEach(CorruptTlsRecords::requireAnswer);
        } finally {
            for (TlsRecordClient client : waiting.keySet()) {
                client.close();
            }
        }
    }

    private static void requireAnswer(TlsRecordClient client, byte[] record) {
        try {
            client.send(record, record.length - 1, record.length);
            assertThat(client.input().readNBytes(OK.length())).asString().isEqualTo(OK);
        } catch (IOException e) {
            throw new AssertionError("a corrupt record has damaged the record of another connection", e);
        }
    }

    private static void send(URI port, SplittableRandom random) throws IOException {
        String cipherSuite = CIPHER_SUITES.get(random.nextInt(CIPHER_SUITES.size()));
        try (TlsRecordClient client = new TlsRecordClient(SuiteCertificate.CONTEXT, port.getPort(), cipherSuite)) {
            client.sendCorruptRecord(new byte[random.nextBoolean() ? MAX_BYTES : 1 + random.nextInt(MAX_BYTES)]);
        } catch (SocketTimeoutException e) {
            throw new AssertionError(port + " did not end a connection after a corrupt record", e);
        }
    }
}
