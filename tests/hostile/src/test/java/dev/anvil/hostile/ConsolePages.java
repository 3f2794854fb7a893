package dev.anvil.hostile;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Opens the expensive pages of the console many times at once, and sends them forms of the maximum size. */
final class ConsolePages implements Attack {
    private static final int AT_ONCE = 24;
    private static final int FORM = 200_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final List<String> PAGES = List.of(
            "/sign-in",
            "/buckets/public",
            "/buckets/public/object?key=" + Target.SMALL_OBJECT,
            "/buckets/public?filter=e",
            "/buckets/public/size",
            "/buckets/public/activity",
            "/buckets/public/history/undo?by=&since=2020-01-01T00:00:00Z",
            "/buckets/public/settings/lifecycle",
            "/palette",
            "/access/policies",
            "/access/users",
            "/requests",
            "/",
            "/admin/home/buckets",
            "/admin/cluster",
            "/admin/audit",
            "/admin/tasks");

    private static final List<String> FORMS =
            List.of("/access/check", "/access/simulation", "/buckets/public/settings/policy");

    private final Target target;
    private final Violations violations;
    private @Nullable String cookie;

    ConsolePages(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        if (cookie == null) {
            cookie = ConsoleRequests.signIn(target);
        }
        String own = cookie;
        List<String> requests = random.nextBoolean()
                ? PAGES.stream()
                        .map(page -> ConsoleRequests.get(target, page, own))
                        .toList()
                : FORMS.stream()
                        .map(page -> ConsoleRequests.post(
                                target, page, own, "document=" + "%5B".repeat(FORM / 3) + "&policy=" + "a".repeat(9)))
                        .toList();
        RequestsAtOnce.send(List.of(target.console()), requests, AT_ONCE, TIMEOUT, violations);
    }
}
