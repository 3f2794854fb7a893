package dev.anvil.client.history;

/**
 * A key whose object differs between two states.
 *
 * @param size the size in the second state, or in the first one if the object is deleted
 * @param conflict in a merge: whether the target has changed the key as well
 * @param encryptionRefused whether the bucket does not allow the encryption of the object, which stops the change
 * @param grantsRemoved whether the object returns without the grants that the bucket now blocks
 */
public record Difference(
        String key, Kind kind, long size, boolean conflict, boolean encryptionRefused, boolean grantsRemoved) {
    /** What the second state has done with the object. */
    public enum Kind {
        ADDED,
        REPLACED,
        DELETED
    }

    static Difference of(dev.anvil.api.v1.Difference message) {
        return new Difference(
                message.getKey(),
                switch (message.getKind()) {
                    case ADDED -> Kind.ADDED;
                    case REPLACED, KIND_UNSPECIFIED, UNRECOGNIZED -> Kind.REPLACED;
                    case DELETED -> Kind.DELETED;
                },
                message.getSize(),
                message.getConflict(),
                message.getEncryptionRefused(),
                message.getGrantsRemoved());
    }
}
