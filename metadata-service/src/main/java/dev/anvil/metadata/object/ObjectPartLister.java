package dev.anvil.metadata.object;

import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the parts that an object version was uploaded in. */
@RegionalComponent
public final class ObjectPartLister {
    private final DigestCipher digests;
    private final RegionalDatabase database;

    public ObjectPartLister(RegionalDatabase database, DigestCipher digests) {
        this.digests = digests;
        this.database = database;
    }

    /** Parts ordered by number, of the given or the current version. Empty if the object was not uploaded in parts. */
    public ObjectPartPage list(BucketId bucket, ObjectKey key, @Nullable VersionId version, int after, int limit) {
        List<ObjectPart> found = database.statement(jdbc -> jdbc.sql("select * from describe_parts(?, ?, ?, ?, ?, ?)")
                .param(bucket.value())
                .param(key.value())
                .param(version == null ? null : VersionUuidConverter.toUuid(version))
                .param(after)
                .param(limit + 1)
                .param(SqlValues.pointInTime(bucket.at()))
                .query((row, _) -> new ObjectPart(
                        row.getInt("part_number"),
                        row.getLong("size"),
                        ObjectMetadataJsonCodec.checksums(digests, row.getString("checksums"))))
                .list());
        return new ObjectPartPage(found.subList(0, Math.min(found.size(), limit)), found.size() > limit);
    }
}
