package dev.anvil.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.DamagedBlob;
import dev.anvil.admin.v1.VerifyBlobsResponse;
import dev.anvil.client.BlobVerification.State;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BlobVerificationTest {
    @ParameterizedTest
    @CsvSource({"false, true, UNCERTAIN", "false, false, LOST", "true, true, LOST"})
    void blobWithDamagedShardsIsLostOnlyIfTheyWereRead(boolean contents, boolean damaged, State expected) {
        DamagedBlob.Builder blob = blob(3).toBuilder();
        blob.addMissingBuilder().setDamaged(damaged);

        assertThat(new BlobVerification(contents, 1).stateOf(blob.build())).isEqualTo(expected);
    }

    @Test
    void resumedPassKeepsItsFindingsAndListsLostBlobsFirst() throws IOException {
        BlobVerification interrupted = new BlobVerification(true, 2);
        interrupted.add(page(blob(5)));
        interrupted.add(page(blob(4)));

        BlobVerification resumed = new BlobVerification(true, 2);
        resumed.restore(interrupted.save());
        resumed.add(page(blob(3)));

        assertThat(resumed.blobs()).isEqualTo(30);
        assertThat(resumed.readBytes()).isEqualTo(300);
        assertThat(resumed.count(State.REDUCED)).isEqualTo(2);
        assertThat(resumed.damaged()).containsExactly(blob(3), blob(5));
    }

    private static DamagedBlob blob(int present) {
        return DamagedBlob.newBuilder().setData(4).setPresent(present).build();
    }

    private static VerifyBlobsResponse page(DamagedBlob damaged) {
        return VerifyBlobsResponse.newBuilder()
                .setBlobs(10)
                .setReadBytes(100)
                .addDamaged(damaged)
                .setMore(true)
                .build();
    }
}
