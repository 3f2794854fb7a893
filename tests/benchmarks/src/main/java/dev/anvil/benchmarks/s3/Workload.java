package dev.anvil.benchmarks.s3;

/** The operations of the clients. */
enum Workload {
    /** Each client uploads objects with consecutive keys. */
    put,
    /** Each client downloads random objects. */
    get,
    /** Seven downloads for every three uploads. */
    mixed,
    /** Lists pages of 1,000 keys from random positions. */
    list,
    /** Deletes every object once, and ends after the last one. */
    delete,
    /** Requests the headers of random objects. */
    head,
    /** Copies random objects to other keys. */
    copy,
    /** Like put, in parts of 16 MiB. */
    multipart,
    /** Downloads random parts of 5 MiB of multipart objects. */
    getpart;

    boolean needsObjects() {
        return this != put && this != multipart && this != getpart;
    }

    boolean canKeepExistingObjects() {
        return this == put || this == get || this == head || this == list || this == delete;
    }
}
