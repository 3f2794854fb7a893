package dev.anvil.metadata.database;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.Timestamp;
import dev.anvil.model.Author;
import dev.anvil.runtime.message.ProtoTimestamps;
import dev.anvil.runtime.message.UuidBytes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Reads columns as the values of protobuf fields, whose setters do not accept null. */
public final class MessageColumns {
    private MessageColumns() {}

    public static Timestamp timestamp(ResultSet row, String column) throws SQLException {
        return ProtoTimestamps.message(SqlValues.instant(row, column));
    }

    public static Optional<Timestamp> optionalTimestamp(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(SqlValues.instantOrNull(row, column)).map(ProtoTimestamps::message);
    }

    /** Returns a time in Unix milliseconds, and 0 for null. */
    public static long millis(ResultSet row, String column) throws SQLException {
        Instant time = SqlValues.instantOrNull(row, column);
        return time == null ? 0 : time.toEpochMilli();
    }

    /** Returns an empty text for null. */
    public static String text(ResultSet row, String column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    public static String versionId(ResultSet row, String column) throws SQLException {
        return VersionUuidConverter.ofUuid(row.getObject(column, UUID.class)).value();
    }

    public static ByteString id(ResultSet row, String column) throws SQLException {
        return UuidBytes.of(row.getObject(column, UUID.class));
    }

    /** Reads the column {@code author}. */
    public static Optional<dev.anvil.api.v1.Author> author(ResultSet row) throws SQLException {
        return Optional.ofNullable(Author.parse(row.getString("author")))
                .map(author -> dev.anvil.api.v1.Author.newBuilder()
                        .setId(author.id())
                        .setName(author.displayName())
                        .setAccessKeyId(author.accessKeyId())
                        .setAccountId(author.accountId())
                        .build());
    }

    /** Reads a serialized message, which is empty for null. */
    public static <T> T message(ResultSet row, String column, Parser<T> parser) throws SQLException {
        try {
            return parser.parseFrom(Objects.requireNonNullElse(row.getBytes(column), new byte[0]));
        } catch (InvalidProtocolBufferException e) {
            throw new SQLException("the column " + column + " is corrupt", e);
        }
    }
}
