package dev.anvil.metadata.database;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * A real PostgreSQL for tests: one server per test JVM, with a new database for each caller. Testcontainers starts it
 * if Docker is available, otherwise the embedded PostgreSQL is used.
 */
public final class TestPostgres {
    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static final Map<Schema, String> TEMPLATES = new ConcurrentHashMap<>();

    private final String url;
    private final DataSource dataSource;

    private TestPostgres(String url) {
        this.url = url;
        this.dataSource = dataSource(url);
    }

    /** Creates an empty database. */
    public static TestPostgres empty() {
        return new TestPostgres(TestServer.running().url(copyOf("template1")));
    }

    /** Creates a database with the whole schema. It is a copy, which is much faster than the migrations. */
    public static TestPostgres migrated(Schema schema) {
        String template = TEMPLATES.computeIfAbsent(schema, TestPostgres::createTemplate);
        return new TestPostgres(TestServer.running().url(copyOf(template)));
    }

    private static String createTemplate(Schema schema) {
        String name = copyOf("template1");
        schema.migrate(dataSource(TestServer.running().url(name)));
        return name;
    }

    /** Returns the name of the new database. */
    private static String copyOf(String template) {
        String name = "anvil_" + ProcessHandle.current().pid() + "_" + DATABASES.incrementAndGet();
        JdbcClient.create(dataSource(TestServer.running().url("postgres")))
                .sql("create database " + name + " template " + template)
                .update();
        return name;
    }

    /** Returns the URL in the format of the services' settings: {@code postgres://user:password@host:port/database}. */
    public String url() {
        return url;
    }

    /** Returns the same instance each time, because Spring binds transactions to a data source. */
    public DataSource dataSource() {
        return dataSource;
    }

    private static DataSource dataSource(String url) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        java.net.URI parsed = java.net.URI.create(url);
        String[] login = parsed.getUserInfo().split(":", 2);
        source.setServerNames(new String[] {parsed.getHost()});
        source.setPortNumbers(new int[] {parsed.getPort()});
        source.setDatabaseName(parsed.getPath().substring(1));
        source.setUser(login[0]);
        source.setPassword(login[1]);
        return source;
    }
}
