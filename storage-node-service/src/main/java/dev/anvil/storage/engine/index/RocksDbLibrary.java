package dev.anvil.storage.engine.index;

import org.rocksdb.RocksDB;

/** Loads the native code of RocksDB. */
public final class RocksDbLibrary {
    private RocksDbLibrary() {}

    public static void load() {
        RocksDB.loadLibrary();
    }
}
