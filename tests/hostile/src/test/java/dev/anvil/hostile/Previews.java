package dev.anvil.hostile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Stores small documents that become large when the console shows them, and opens several of them at once. */
final class Previews implements Attack {
    private static final int AT_ONCE = 8;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 250_000;

    private static final int COLUMNS = 5_000;

    private static final List<Document> DOCUMENTS = List.of(
            // Each row gets as many cells as the head.
            new Document("table.md", "|a".repeat(COLUMNS) + "\n" + "|-".repeat(COLUMNS) + "\n" + "|\n".repeat(COLUMNS)),
            new Document("quotes.md", ">".repeat(30_000)),
            new Document("links.md", "[a]: <u".repeat(MAX_BYTES / 7)),
            new Document("deep.json", "[".repeat(900) + "]".repeat(900)),
            new Document("wide.csv", ",".repeat(MAX_BYTES)),
            new Document("rows.csv", "a,b\n".repeat(MAX_BYTES / 4)));

    private final Target target;
    private final Violations violations;
    private @Nullable String cookie;
    private int rounds;

    private record Document(String name, String text) {}

    Previews(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        if (cookie == null) {
            cookie = ConsoleRequests.signIn(target);
        }
        Document document = DOCUMENTS.get(rounds++ % DOCUMENTS.size());
        byte[] content = document.text().getBytes(StandardCharsets.US_ASCII);
        String path = "/" + Target.PUBLIC_BUCKET + "/" + document.name();
        String put =
                target.credentials().head("PUT", path, "", Map.of("content-length", Integer.toString(content.length)));
        try (RawConnection connection = new RawConnection(target.s3())) {
            violations.check(connection.send(put).send(content).status(TIMEOUT), put);
        }
        String page = "/buckets/" + Target.PUBLIC_BUCKET + "/object?key=" + document.name();
        RequestsAtOnce.send(
                List.of(target.console()),
                List.of(ConsoleRequests.get(target, page, cookie)),
                AT_ONCE,
                TIMEOUT,
                violations);
    }
}
