package dev.anvil.metadata.object;

import static dev.anvil.metadata.RegionalCatalogue.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.VersionFingerprint;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ObjectTagsIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final ObjectVersionUpdater UPDATES =
            new ObjectVersionUpdater(CATALOGUE.database, RegionalCatalogue.DIGESTS);
    private static final ObjectKey KEY = new ObjectKey("key");

    @AfterEach
    void invariantsHold() {
        Invariants.hold(CATALOGUE);
    }

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @Test
    void changesTheTagsOnly() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        CATALOGUE.commits.commit(commit(bucket, "key", 10));
        ObjectVersion before = CATALOGUE.get(bucket, "key");
        assertThat(UPDATES.putTags(bucket, KEY, null, null, List.of(new Tag("a", "1"), new Tag("b", "")), null))
                .isEqualTo(VersionId.NULL);
        ObjectVersion after = CATALOGUE.get(bucket, "key");
        assertThat(after.attributes().tags()).containsExactly(new Tag("a", "1"), new Tag("b", ""));
        assertThat(after.modified()).isEqualTo(before.modified());
        assertThat(after.parts()).isEqualTo(before.parts());
        UPDATES.putTags(bucket, KEY, null, null, List.of(), null);
        assertThat(CATALOGUE.lookups.lookUp(bucket, KEY, null, ByteSelection.ALL))
                .isEqualTo(before);
    }

    @Test
    void versionsHaveIndependentTags() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        VersionId older = CATALOGUE.commits.commit(commit(bucket, "key", 10)).version();
        VersionId newer = CATALOGUE.commits.commit(commit(bucket, "key", 20)).version();
        assertThat(UPDATES.putTags(bucket, KEY, older, null, List.of(new Tag("age", "old")), null))
                .isEqualTo(older);
        assertThat(UPDATES.putTags(bucket, KEY, null, null, List.of(new Tag("age", "new")), null))
                .isEqualTo(newer);
        assertThat(tags(bucket, older)).containsExactly(new Tag("age", "old"));
        assertThat(tags(bucket, newer)).containsExactly(new Tag("age", "new"));
    }

    @Test
    void overwrittenVersionIsRefused() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        CATALOGUE.commits.commit(commit(bucket, "key", 10));
        VersionFingerprint other =
                new VersionFingerprint(CATALOGUE.get(bucket, "key").etag(), Instant.EPOCH);
        assertThatThrownBy(() -> UPDATES.putTags(bucket, KEY, VersionId.NULL, other, List.of(new Tag("a", "b")), null))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        refused -> assertThat(refused.reason()).isEqualTo("CONFLICT"));
    }

    private static List<Tag> tags(BucketId bucket, VersionId version) {
        return CATALOGUE.get(bucket, "key", version).attributes().tags();
    }

    @Test
    void missingVersionIsRefused() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        assertRefused("NO_SUCH_KEY", bucket, null);
        VersionId version = CATALOGUE.commits.commit(commit(bucket, "key", 10)).version();
        VersionId marker =
                Objects.requireNonNull(CATALOGUE.delete(bucket, "key").version());
        assertRefused("NO_SUCH_KEY", bucket, null);
        assertRefused("METHOD_NOT_ALLOWED", bucket, marker);
        assertRefused("NO_SUCH_VERSION", bucket, VersionId.NULL);
        assertRefused("NO_SUCH_BUCKET", BucketId.create(), version);
        assertThat(UPDATES.putTags(bucket, KEY, version, null, List.of(), null)).isEqualTo(version);
    }

    private static void assertRefused(String reason, BucketId bucket, @Nullable VersionId version) {
        ThrowingCallable call = () -> UPDATES.putTags(bucket, KEY, version, null, List.of(new Tag("a", "b")), null);
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }
}
