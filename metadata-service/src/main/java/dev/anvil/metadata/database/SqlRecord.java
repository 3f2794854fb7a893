package dev.anvil.metadata.database;

import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value of a composite SQL type, which the JDBC driver cannot send itself. PostgreSQL reads its
 * <a href="https://www.postgresql.org/docs/current/rowtypes.html#ROWTYPES-IO-SYNTAX">literal</a> much faster than JSON.
 * Attributes that are not set are null.
 */
public final class SqlRecord {
    /** The records of the regional {@code V1__baseline.sql}, with their attributes in order. */
    public enum Type {
        PRECONDITIONS("if_match if_none_match if_modified_since if_unmodified_since"),
        NEW_BLOB("blob_id length data parity unit_bytes placement sha256 strays needs_repair oldest newest"),
        PUT("bucket_id key commit_id created author initiated_by conditions blob size etag checksums attributes "
                + "tags extras"),
        COPY_SOURCE("bucket_id at key version_id conditions keeps_attributes keeps_tags"),
        DELETION("bucket_id key version_id bypass_governance if_match if_unmodified_since if_size marker_id "
                + "original_modified restores author");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        final List<String> attributes;

        Type(String attributes) {
            this.attributes = List.of(attributes.split(" ", -1));
        }
    }

    /** PostgreSQL does not read the ISO format of other years, which clients can send in conditions. */
    private static final Instant FIRST_TIME = Instant.parse("0001-01-01T00:00:00Z");

    private static final Instant LAST_TIME = Instant.parse("9999-12-31T23:59:59Z");

    private final Type type;
    private final String[] values;

    public SqlRecord(Type type) {
        this.type = type;
        this.values = new String[type.attributes.size()];
        Arrays.fill(values, "");
    }

    /** Sets an attribute to a record, bytes, a time, or a value whose text PostgreSQL reads, such as a number. */
    public SqlRecord with(String attribute, @Nullable Object value) {
        int index = type.attributes.indexOf(attribute);
        if (index < 0) {
            throw new IllegalArgumentException("the type " + type + " has no attribute " + attribute);
        }
        values[index] = switch (value) {
            case null -> "";
            case SqlRecord nested -> quote(nested.literal());
            case byte[] bytes -> quote("\\x" + HexFormat.of().formatHex(bytes));
            case Instant time when time.isBefore(FIRST_TIME) -> quote(FIRST_TIME);
            case Instant time when time.isAfter(LAST_TIME) -> quote(LAST_TIME);
            default -> quote(value);
        };
        return this;
    }

    /** For a parameter with a cast to the type, such as {@code ::put}. */
    public String literal() {
        return "(" + String.join(",", values) + ")";
    }

    private static String quote(Object value) {
        return '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
