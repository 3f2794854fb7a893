package dev.anvil.benchmarks.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;

/** Fills the catalogue of a running instance with {@code catalogue.sql}, which describes the buckets. */
record GeneratedCatalogue(AnvilProcess node, int objects) {
    static final int MIN_OBJECTS = 10_000;
    static final int EVENT_BYTES = 4 << 10;
    private static final int OBJECTS_PER_BUCKET = 2_000;
    private static final int MAX_BUCKETS_OF_TENANT = 10_000;
    private static final List<String> LARGE_BUCKETS = List.of("events", "photos", "documents", "one-key", "markers");

    void generate() throws IOException {
        if (number("select count(*) from (select from object_version limit 1) as any_row") > 0) {
            throw new IOException("the store has objects: a generated catalogue needs a new instance");
        }
        for (String bucket : LARGE_BUCKETS) {
            try (S3Session session = session(bucket)) {
                session.createBucket();
                if (!bucket.equals("events") && !bucket.equals("photos")) {
                    session.enableVersioning();
                }
                session.put("template-" + bucket, new byte[bucket.equals("events") ? EVENT_BYTES : 1 << 20]);
            }
        }
        try (InputStream script = Objects.requireNonNull(getClass().getResourceAsStream("catalogue.sql"));
                Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(new String(script.readAllBytes(), UTF_8));
            statement.execute("call pg_temp.generate_catalogue(" + objects + ")");
            // Otherwise autovacuum and a checkpoint would run during the measurements.
            statement.execute("vacuum (analyze) object_version, object_history, blob");
            statement.execute("checkpoint");
        } catch (SQLException e) {
            throw new IOException("cannot generate the catalogue: " + e.getMessage(), e);
        }
    }

    void addSmallBuckets() throws IOException {
        int buckets = Math.min(objects / OBJECTS_PER_BUCKET, MAX_BUCKETS_OF_TENANT);
        for (int bucket = LARGE_BUCKETS.size(); bucket < buckets; bucket++) {
            try (S3Session session = session("project-" + bucket)) {
                session.createBucket();
                session.put("README", new byte[0]);
            }
        }
    }

    int events() {
        return objects / 2;
    }

    static String eventKey(int number) {
        return "production-eu-west-checkout-" + (1_000_000_000 + number) + ".json.gz";
    }

    S3Session session(String bucket) {
        return new S3Session(node.target().withBucket(bucket));
    }

    double number(String query) throws IOException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getDouble(1) : Double.NaN;
        } catch (SQLException e) {
            throw new IOException("cannot read the catalogue: " + e.getMessage(), e);
        }
    }

    private Connection connect() throws IOException, SQLException {
        URI url = URI.create(node.variable("REGIONAL_DATABASE_URL"));
        String[] user = url.getUserInfo().split(":", 2);
        return DriverManager.getConnection(
                "jdbc:postgresql://" + url.getHost() + ":" + url.getPort() + url.getPath(), user[0], user[1]);
    }
}
