package dev.anvil.gateway.security.auth;

public enum AuthorizationDecision {
    ALLOWED,
    DENIED,
    /** The decision depends on the object. The request must be evaluated again after looking up the object. */
    DEPENDS_ON_OBJECT
}
