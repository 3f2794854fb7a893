package dev.anvil.hostile;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Requests for hundreds of buckets with the largest lifecycle that is valid, which the gateway loads to decide about
 * them. The settings of one bucket are small; those of all buckets are not.
 */
final class LargeSettings implements Attack {
    private static final String BUCKET = "settings";
    private static final int BUCKETS = 400;
    private static final int AT_ONCE = 25;
    private static final int RULES = 1_000;
    private static final int PREFIX = 340;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Target target;
    private final Violations violations;
    private boolean prepared;

    LargeSettings(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        if (!prepared) {
            prepare();
            prepared = true;
        }
        // Does not stop at the deadline, because fewer buckets are harmless.
        for (int first = 0; first < BUCKETS; first += AT_ONCE) {
            RequestsAtOnce.send(
                    target.s3Ports(),
                    IntStream.range(first, first + AT_ONCE)
                            .mapToObj(number -> target.head("GET /" + BUCKET + "-" + number + "/key"))
                            .toList(),
                    AT_ONCE,
                    TIMEOUT,
                    violations);
        }
    }

    private void prepare() throws IOException {
        put("", new byte[0]);
        put("lifecycle", lifecycle().getBytes(StandardCharsets.UTF_8));
        // A client could create the other buckets in the same way, but needs minutes.
        URI database = target.database();
        String[] user = database.getUserInfo().split(":", 2);
        String url = "jdbc:postgresql://" + database.getHost() + ":" + database.getPort() + database.getPath();
        try (Connection connection = DriverManager.getConnection(url, user[0], user[1]);
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    insert into bucket (bucket_id, name, tenant_id, region, settings, created)
                    select gen_random_uuid(), name || '-' || number, tenant_id, region, settings, created
                    from bucket, generate_series(0, %d) number where name = '%s'""".formatted(BUCKETS - 1, BUCKET));
        } catch (SQLException e) {
            throw new IllegalStateException("the buckets were not created", e);
        }
    }

    private void put(String query, byte[] body) throws IOException {
        String head = target.credentials()
                .head("PUT", "/" + BUCKET, query, Map.of("content-length", Integer.toString(body.length)));
        try (RawConnection connection = new RawConnection(target.s3())) {
            int status = connection.send(head).send(body).status(TIMEOUT);
            if (status != 200) {
                throw new AssertionError("the largest valid settings were refused with " + status);
            }
        }
    }

    /** Has a character outside of Latin-1, which doubles the size of the document in the heap. */
    private static String lifecycle() {
        StringBuilder document = new StringBuilder("<LifecycleConfiguration>");
        for (int i = 0; i < RULES; i++) {
            document.append("<Rule><ID>")
                    .append(i)
                    .append("</ID><Filter><Prefix>\u0100")
                    .append("x".repeat(PREFIX))
                    .append("</Prefix></Filter><Status>Enabled</Status><Expiration><Days>9</Days></Expiration></Rule>");
        }
        return document.append("</LifecycleConfiguration>").toString();
    }
}
