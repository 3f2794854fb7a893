package dev.anvil.metadata.object;

import static dev.anvil.metadata.RegionalCatalogue.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class VersionLocksIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final ObjectKey KEY = new ObjectKey("k");

    private final Instant later = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.MILLIS);
    private final BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    private VersionId put(Protection guards) {
        ObjectCommit plain = commit(bucket, "k", 1);
        return CATALOGUE
                .commits
                .commit(new ObjectCommit(
                        plain.bucket(),
                        plain.key(),
                        plain.version(),
                        plain.content(),
                        ObjectAttributes.NONE.with(guards),
                        plain.preconditions(),
                        null,
                        null))
                .version();
    }

    private VersionId retained(RetentionMode mode) {
        return put(new Protection(new Retention(mode, later), null, null));
    }

    private void delete(VersionId version, boolean bypass) {
        DeletionRequest deletion = new DeletionRequest(KEY, version, WritePreconditions.NONE);
        CATALOGUE.deletions.delete(bucket, bypass ? deletion.bypassingGovernance() : deletion);
    }

    private void retain(VersionId version, @Nullable Retention retention, boolean bypass) {
        CATALOGUE.updates.putLock(bucket, KEY, version, new ObjectLockChange.RetentionChange(retention, bypass), null);
    }

    private static void assertLocked(Runnable change) {
        assertThatThrownBy(change::run)
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo("OBJECT_LOCKED"));
    }

    @Test
    void returnsRetentionAndLegalHold() {
        Protection guards = new Protection(
                new Retention(RetentionMode.COMPLIANCE, later), true, new Encryption.ServiceKey("id", "key"));
        VersionId version = put(guards);
        Protection found = CATALOGUE.get(bucket, "k", version).attributes().protection();
        assertThat(found.retention()).isEqualTo(guards.retention());
        assertThat(found.legalHold()).isTrue();
        assertThat(found.encryption()).isEqualTo(guards.encryption());
    }

    @Test
    void governanceCanBeBypassedWithPermission() {
        VersionId version = retained(RetentionMode.GOVERNANCE);
        assertLocked(() -> delete(version, false));
        CATALOGUE.delete(bucket, "k");
        assertLocked(() -> delete(version, false));
        delete(version, true);
        assertThatThrownBy(() -> CATALOGUE.get(bucket, "k", version)).isInstanceOf(ServiceFailure.class);
    }

    @Test
    void complianceCannotBeBypassed() {
        VersionId version = retained(RetentionMode.COMPLIANCE);
        assertLocked(() -> delete(version, true));
        assertLocked(() -> retain(version, new Retention(RetentionMode.GOVERNANCE, later), true));
        assertLocked(() -> retain(version, null, true));
        assertLocked(() -> retain(version, new Retention(RetentionMode.COMPLIANCE, later.minusSeconds(60)), true));
        retain(version, new Retention(RetentionMode.COMPLIANCE, later.plusSeconds(60)), false);
    }

    @Test
    void shorteningGovernanceRequiresPermission() {
        VersionId version = retained(RetentionMode.GOVERNANCE);
        retain(version, new Retention(RetentionMode.GOVERNANCE, later.plusSeconds(60)), false);
        assertLocked(() -> retain(version, new Retention(RetentionMode.GOVERNANCE, later), false));
        assertLocked(() -> retain(version, null, false));
        retain(version, null, true);
        delete(version, false);
    }

    @Test
    void legalHoldLastsUntilItIsRemoved() {
        VersionId version = put(Protection.NONE);
        CATALOGUE.updates.putLock(bucket, KEY, null, new ObjectLockChange.LegalHoldChange(true), null);
        assertLocked(() -> delete(version, true));
        CATALOGUE.updates.putLock(bucket, KEY, version, new ObjectLockChange.LegalHoldChange(false), null);
        delete(version, false);
    }

    @Test
    void retentionExpires() {
        VersionId version = put(new Protection(
                new Retention(RetentionMode.COMPLIANCE, Instant.now().minusSeconds(1)), null, null));
        delete(version, false);
    }

    @Test
    void lockedVersionIsNeverOverwritten() {
        BucketId plain = CATALOGUE.bucket(Versioning.OFF);
        CATALOGUE.put(plain, "k", 1);
        CATALOGUE.updates.putLock(plain, KEY, null, new ObjectLockChange.LegalHoldChange(true), null);
        assertThatThrownBy(() -> CATALOGUE.put(plain, "k", 2)).hasMessageContaining("held version");
        assertThat(CATALOGUE.get(plain, "k").size()).isEqualTo(1);
    }

    @Test
    void uploadPassesItsLockToTheVersion() {
        Protection guards = new Protection(
                new Retention(RetentionMode.GOVERNANCE, later), null, new Encryption.CustomerKeyCheck("salt", "check"));
        Upload upload = CATALOGUE.uploads.create(
                new NewUpload(bucket, KEY, ObjectAttributes.NONE.with(guards), null, false, null, null));
        assertThat(CATALOGUE
                        .uploads
                        .lookUp(new UploadRef(bucket, KEY, upload.id()))
                        .attributes()
                        .protection())
                .isEqualTo(guards);
    }
}
