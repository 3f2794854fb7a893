package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SharedInstance;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import javax.net.SocketFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/** Isolated, because the test counts the permits of the instance. */
@Isolated
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class SlowTransfersIT {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pausedTransfersHaveNoPermitAndContinueAtTheRightByte(boolean encrypted, Instance up) throws Exception {
        SigV4 user = new SigV4(up.s3Endpoint(), up.keys().id(), up.keys().secret(), up.region());
        String bucket = "paused-" + encrypted;
        byte[] content = new byte[12_000_001];
        Seed.random().nextBytes(content);
        Map<String, String> headers = new HashMap<>(Map.of("content-length", String.valueOf(content.length)));
        if (encrypted) {
            headers.put("x-amz-server-side-encryption", "AES256");
        }
        try (S3Client s3 = up.client();
                CrowdClient client = new CrowdClient(SocketFactory.getDefault(), user.endpoint())) {
            s3.createBucket(create -> create.bucket(bucket));
            int first = 1_500_000;

            client.send(user.head("PUT", "/" + bucket + "/video", "", headers)).send(content, 0, first);
            awaitParked(up, 1);
            assertThat(client.send(content, first, content.length - first).response())
                    .startsWith("HTTP/1.1 200");

            assertThat(client.send(user.head("GET", "/" + bucket + "/video", "", Map.of()))
                            .head())
                    .startsWith("HTTP/1.1 200");
            awaitParked(up, 1);
            assertThat(Arrays.mismatch(client.read(content.length), content)).isNegative();

            client.send(user.head("GET", "/" + bucket + "/video", "", Map.of())).head();
            awaitParked(up, 1);
        }
        awaitParked(up, 0);
    }

    private static void awaitParked(Instance up, int transfers) {
        await().until(() -> WatchersIT.metric(up, "anvil_s3_requests_parked") == transfers
                && WatchersIT.metric(up, "anvil_s3_requests_active") == 0);
    }
}
