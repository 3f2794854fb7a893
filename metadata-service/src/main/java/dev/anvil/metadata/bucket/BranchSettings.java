package dev.anvil.metadata.bucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import java.util.EnumMap;
import java.util.Map;

/** The settings with which a branch begins. */
public final class BranchSettings {
    /** The access control lists of inherited objects must not grant access to the branch. */
    private static final String WITHOUT_ACLS = """
            <OwnershipControls xmlns="http://s3.amazonaws.com/doc/2006-03-01/">\
            <Rule><ObjectOwnership>BucketOwnerEnforced</ObjectOwnership></Rule></OwnershipControls>""";

    private BranchSettings() {}

    /** Of the settings of the base, a branch gets only the default encryption. */
    public static Map<String, String> of(Bucket base) {
        Map<BucketSetting, String> settings = new EnumMap<>(BucketSetting.class);
        settings.put(BucketSetting.OWNERSHIP, WITHOUT_ACLS);
        base.setting(BucketSetting.ENCRYPTION).ifPresent(document -> settings.put(BucketSetting.ENCRYPTION, document));
        return BucketSetting.byName(settings);
    }
}
