package dev.anvil.gateway.security.auth;

import dev.anvil.gateway.security.acl.Acl;
import org.jspecify.annotations.Nullable;

/** Whether the requested object was looked up, and the result. */
public sealed interface ObjectLookupState {
    /** The object was not looked up. */
    record NotLookedUp() implements ObjectLookupState {}

    /** The object does not exist. */
    record Absent() implements ObjectLookupState {}

    /** @param acl null if the object belongs to the bucket's owner and is private */
    record Present(@Nullable Acl acl) implements ObjectLookupState {}

    ObjectLookupState NOT_LOOKED_UP = new NotLookedUp();
    ObjectLookupState ABSENT = new Absent();
}
