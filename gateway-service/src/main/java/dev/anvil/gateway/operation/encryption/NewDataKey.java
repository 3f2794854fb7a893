package dev.anvil.gateway.operation.encryption;

import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.model.ETag;

/** The data key of a new version, and the information that the catalogue stores about it. */
public record NewDataKey(DataKey key, Encryption encryption) {
    /** Returns an entity tag that does not reveal the MD5 of the data, if the client requested encryption. */
    public ETag etag(ETag md5) {
        return switch (encryption) {
            case Encryption.ServiceKey _ -> md5;
            case Encryption.NamedKey _ -> md5;
            case Encryption.CustomerKeyCheck _ -> key.etagFor(md5);
        };
    }
}
