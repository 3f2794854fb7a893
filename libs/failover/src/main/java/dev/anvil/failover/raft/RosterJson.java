package dev.anvil.failover.raft;

import tools.jackson.databind.json.JsonMapper;

/** The format of the roster, and of the records that contain it, in files, in messages and in the log of Raft. */
public final class RosterJson {
    /** Ignores the fields of later versions. */
    private static final JsonMapper JSON = JsonMapper.shared();

    private RosterJson() {}

    public static byte[] write(Record value) {
        return JSON.writeValueAsBytes(value);
    }

    public static <T extends Record> T read(byte[] json, Class<T> type) {
        return JSON.readValue(json, type);
    }
}
