package dev.anvil.postgres.database;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A table or a partition of the catalogue.
 *
 * @param name with its schema, and quoted if necessary
 * @param columns those that can be written, separated by commas
 */
record CopiedTable(String name, String columns) {
    /** Returns all except the history of Flyway, which differs between servers. */
    static List<CopiedTable> allOf(PostgresSession database) throws SQLException {
        List<CopiedTable> tables = new ArrayList<>();
        for (String row : database.column("""
                select format('public.%I %s', relname, string_agg(quote_ident(attname), ',' order by attnum))
                from pg_class join pg_attribute on attrelid = pg_class.oid
                where relnamespace = 'public'::regnamespace and relkind = 'r' and relname <> 'flyway_schema_history'
                    and attnum > 0 and not attisdropped and attgenerated = ''
                group by relname order by relname""")) {
            int space = row.indexOf(' ');
            tables.add(new CopiedTable(row.substring(0, space), row.substring(space + 1)));
        }
        return tables;
    }

    static String namesOf(List<CopiedTable> tables) {
        return tables.stream().map(CopiedTable::name).collect(Collectors.joining(", "));
    }
}
