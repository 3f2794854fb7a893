package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** An instance stays within the smallest budget of memory that it accepts. */
@RunsIn(Level.CROWDS)
class SmallMachineIT {
    /** The rest of the GiB is for PostgreSQL. */
    private static final long MAX_RESIDENT_MIB = 900;

    @Test
    void oneGibServesFiftyClientsWithLargeObjects(@TempDir Path folder) throws Exception {
        byte[] content = new byte[5 << 20];
        Seed.random().nextBytes(content);
        RequestBody body = RequestBody.fromBytes(content);
        try (Instance up = Instance.up(folder.resolve("data"), Map.of("ANVIL_MEMORY", "1GiB"), "--buckets", "files");
                S3Client s3 = up.client();
                ExecutorService clients = Executors.newFixedThreadPool(50)) {
            Callable<Long> residentAfterTransfer = () -> {
                String key = UUID.randomUUID().toString();
                s3.putObject(b -> b.bucket("files").key(key), body);
                assertThat(s3.getObjectAsBytes(b -> b.bucket("files").key(key)).asByteArrayUnsafe())
                        .isEqualTo(content);
                return Footprint.of(up.process().process().toHandle()).residentMiB();
            };
            long most = 0;
            for (Future<Long> resident : clients.invokeAll(Collections.nCopies(250, residentAfterTransfer))) {
                most = Math.max(most, resident.get());
            }
            System.out.println("With a budget of 1 GiB, the process had at most " + most + " MiB");
            assertThat(most).isLessThan(MAX_RESIDENT_MIB);
        }
    }
}
