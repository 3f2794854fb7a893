package dev.anvil.metadata.database;

import dev.anvil.model.ShortPolicy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;

/** Converts the rows of {@code short_policy} to inline policies. It is written in Java, as their translation is. */
final class ShortPolicyMigration implements JavaMigration {
    private static final int ROWS_PER_FETCH = 1_000;

    @Override
    public MigrationVersion getVersion() {
        return MigrationVersion.fromVersion("9.1");
    }

    @Override
    public String getDescription() {
        return "short policies become inline policies";
    }

    @Override
    public @Nullable Integer getChecksum() {
        return null;
    }

    @Override
    public boolean canExecuteInTransaction() {
        return true;
    }

    @Override
    public void migrate(Context context) throws SQLException {
        Connection connection = context.getConnection();
        try (Statement statement = connection.createStatement();
                PreparedStatement insert = connection.prepareStatement("""
                        insert into inline_policy (identity_id, name, document, short_action, short_resource)
                        values (?, ?, ?, ?, ?)""")) {
            statement.execute("lock table short_policy");
            statement.setFetchSize(ROWS_PER_FETCH);
            try (ResultSet rows = statement.executeQuery("select user_id, action, resource from short_policy")) {
                while (rows.next()) {
                    ShortPolicy policy = new ShortPolicy(rows.getString("action"), rows.getString("resource"));
                    insert.setObject(1, rows.getObject("user_id"));
                    insert.setString(2, policy.name());
                    insert.setString(3, policy.document());
                    insert.setString(4, policy.action());
                    insert.setString(5, policy.resource());
                    insert.executeUpdate();
                }
            }
            statement.execute("drop table short_policy");
            // During a rolling upgrade, the earlier release reads and revokes policies by this name. It cannot add any.
            statement.execute("""
                    create view short_policy as
                    select identity_id as user_id, short_action as action, short_resource as resource
                    from inline_policy where short_action is not null""");
        }
    }
}
