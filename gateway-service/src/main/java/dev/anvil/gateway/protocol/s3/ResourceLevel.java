package dev.anvil.gateway.protocol.s3;

/**
 * The type of resource that an operation refers to, which determines what is looked up before its handler is called.
 */
public enum ResourceLevel {
    ACCOUNT,
    NEW_BUCKET,
    BUCKET,
    OBJECT
}
