package dev.anvil.gateway.protocol.s3.multipart;

import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.ObjectMetadataHeaders;
import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclJsonCodec;
import dev.anvil.gateway.security.acl.Grantee;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.s3.xml.XmlWriter;

/** Writes the elements that describe an upload. */
final class UploadXml {
    private UploadXml() {}

    /** The initiator owns the future object, unless the bucket's settings assign it to the bucket's owner. */
    static void ownerAndStorageClass(XmlWriter xml, Bucket bucket, Upload upload) {
        Acl acl = AclJsonCodec.ofObject(upload.attributes());
        Grantee.User owner = acl == null ? BucketAccessControl.owner(bucket) : acl.owner();
        user(xml, "Initiator", owner);
        user(xml, "Owner", owner);
        String storageClass = upload.attributes().header(StoredHttpHeader.STORAGE_CLASS);
        xml.element("StorageClass", storageClass == null ? ObjectMetadataHeaders.STANDARD : storageClass);
    }

    private static void user(XmlWriter xml, String element, Grantee.User user) {
        xml.open(element)
                .element("ID", user.id())
                .element("DisplayName", user.displayName())
                .close();
    }

    static void checksum(XmlWriter xml, Upload upload) {
        Algorithm algorithm = upload.checksumAlgorithm();
        if (algorithm != null) {
            xml.element("ChecksumAlgorithm", algorithm.name())
                    .element("ChecksumType", ChecksumCodec.typeName(!upload.fullObjectChecksum()));
        }
    }
}
