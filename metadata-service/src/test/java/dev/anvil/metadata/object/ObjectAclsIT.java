package dev.anvil.metadata.object;

import static dev.anvil.metadata.RegionalCatalogue.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.VersionFingerprint;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class ObjectAclsIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final ObjectVersionUpdater UPDATES =
            new ObjectVersionUpdater(CATALOGUE.database, RegionalCatalogue.DIGESTS);
    private static final ObjectKey KEY = new ObjectKey("key");

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @Test
    void changesTheListOfAVersionOnly() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        VersionId older = CATALOGUE.commits.commit(commit(bucket, "key", 10)).version();
        VersionId newer = CATALOGUE.commits.commit(commit(bucket, "key", 20)).version();
        ResolvedVersion before = CATALOGUE.lookups.lookUp(bucket, KEY, newer, ByteSelection.ALL);
        assertThat(UPDATES.putAcl(bucket, KEY, older, null, "{\"old\":1}", null))
                .isEqualTo(older);
        assertThat(UPDATES.putAcl(bucket, KEY, null, null, "{\"new\":1}", null)).isEqualTo(newer);
        assertThat(acl(bucket, older)).isEqualTo("{\"old\":1}");
        assertThat(acl(bucket, newer)).isEqualTo("{\"new\":1}");
        UPDATES.putAcl(bucket, KEY, null, null, "", null);
        assertThat(CATALOGUE.lookups.lookUp(bucket, KEY, newer, ByteSelection.ALL))
                .isEqualTo(before);
    }

    @Test
    void missingVersionIsRefused() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        assertThatThrownBy(() -> UPDATES.putAcl(bucket, KEY, null, null, "x", null))
                .isInstanceOfSatisfying(
                        ServiceFailure.class, e -> assertThat(e.reason()).isEqualTo("NO_SUCH_KEY"));
    }

    @Test
    void overwrittenVersionIsRefused() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        CATALOGUE.commits.commit(commit(bucket, "key", 10));
        VersionFingerprint authorized = CATALOGUE.get(bucket, "key").content();
        VersionFingerprint inMilliseconds =
                new VersionFingerprint(authorized.etag(), authorized.modified().truncatedTo(ChronoUnit.MILLIS));
        assertThat(UPDATES.putAcl(bucket, KEY, VersionId.NULL, inMilliseconds, "{\"mine\":1}", null))
                .isEqualTo(VersionId.NULL);
        VersionFingerprint earlier = new VersionFingerprint(
                authorized.etag(), inMilliseconds.modified().minusMillis(1));
        assertThatThrownBy(() -> UPDATES.putAcl(bucket, KEY, VersionId.NULL, earlier, "{}", null))
                .isInstanceOfSatisfying(
                        ServiceFailure.class, e -> assertThat(e.reason()).isEqualTo("CONFLICT"));
        assertThat(acl(bucket, VersionId.NULL)).isEqualTo("{\"mine\":1}");
    }

    private static @Nullable String acl(BucketId bucket, VersionId version) {
        return CATALOGUE.get(bucket, "key", version).attributes().acl();
    }
}
