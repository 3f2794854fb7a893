package dev.anvil.cluster;

import dev.anvil.testkit.Suite;
import org.junit.jupiter.api.Test;

/** Checks for every suite, whether it runs in one process or in separate ones. */
abstract class EndToEndChecks {
    abstract Suite suite();

    @Test
    void objectsAreReadBackUnchanged() {
        new ObjectChecks(suite()).objectsAreReadBackUnchanged();
    }

    @Test
    void unusualKeysAreKept() {
        new ObjectChecks(suite()).unusualKeysAreKept();
    }

    @Test
    void listingsHavePagesAndCommonPrefixes() {
        new ObjectChecks(suite()).listingsHavePagesAndCommonPrefixes();
    }

    @Test
    void multipartUploadCreatesAnObject() {
        new ObjectChecks(suite()).multipartUploadCreatesAnObject();
    }

    @Test
    void presignedUrlsNeedNoCredentials() throws Exception {
        new ObjectChecks(suite()).presignedUrlsNeedNoCredentials();
    }

    @Test
    void overwriteReplacesTheObject() {
        new ObjectChecks(suite()).overwriteReplacesTheObject();
    }

    @Test
    void publicBucketServesItsObjectsOnly() throws Exception {
        new PublicBucketChecks(suite()).publicBucketServesItsObjectsOnly();
    }

    @Test
    void replicasKeepTheIdsAndTimesOfTheirOriginals() {
        new ReplicaChecks(suite()).replicasKeepTheIdsAndTimesOfTheirOriginals();
    }

    @Test
    void errorsMatchS3() throws Exception {
        new ErrorChecks(suite()).errorsMatchS3();
    }

    @Test
    void changedPermissionsApplyToTheNextRequest() {
        new IdentityChecks(suite()).changedPermissionsApplyToTheNextRequest();
    }

    @Test
    void lockedVersionsCannotBeDeleted() {
        new ProtectionChecks(suite()).lockedVersionsCannotBeDeleted();
    }

    @Test
    void encryptedObjectsAreReadBack() {
        new ProtectionChecks(suite()).encryptedObjectsAreReadBack();
    }

    @Test
    void encryptedMultipartUploadCreatesAnObject() {
        new ProtectionChecks(suite()).encryptedMultipartUploadCreatesAnObject();
    }
}
