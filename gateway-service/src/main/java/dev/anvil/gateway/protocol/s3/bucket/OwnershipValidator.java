package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.security.acl.ObjectOwnership;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates the object ownership setting. */
final class OwnershipValidator implements BucketSettingValidator {
    static final Set<String> VALUES = Arrays.stream(ObjectOwnership.values())
            .map(ObjectOwnership::headerValue)
            .collect(Collectors.toSet());

    @Override
    public String check(byte[] document) {
        return document(XmlReader.parse(document, "OwnershipControls", root -> {
            XmlElement rule =
                    SettingXmlValidation.requiredChildren(root, "Rule", 1).getFirst();
            return SettingXmlValidation.oneOf(rule, "ObjectOwnership", VALUES);
        }));
    }

    /** Refuses to disable access control lists while the bucket's list grants access to others. */
    @Override
    public void checkFor(Bucket bucket, String normalized) {
        if (normalized.contains(ObjectOwnership.BUCKET_OWNER_ENFORCED.headerValue())
                && !BucketAccessControl.of(bucket).acl().isPrivate()) {
            throw new S3ErrorException(S3ErrorCode.INVALID_BUCKET_ACL_WITH_OBJECT_OWNERSHIP);
        }
    }

    static String document(String ownership) {
        return XmlWriter.document(xml -> xml.openRoot("OwnershipControls")
                .open("Rule")
                .element("ObjectOwnership", ownership)
                .close()
                .close());
    }
}
