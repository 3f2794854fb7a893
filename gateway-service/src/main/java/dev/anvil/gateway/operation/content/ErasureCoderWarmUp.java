package dev.anvil.gateway.operation.content;

import dev.anvil.erasure.ErasureCoding;
import dev.anvil.model.RedundancyScheme;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.stereotype.Component;

/**
 * Runs the erasure coder with every scheme that may be used, so that the first objects are not slow: each scheme has
 * its own loops, and the Vector API is a hundred times slower until they are compiled. Runs in parallel with the rest
 * of the startup; the gateway is ready when both are complete.
 */
@Component
final class ErasureCoderWarmUp implements ApplicationRunner {
    static final List<RedundancyScheme> SCHEMES = IntStream.rangeClosed(1, RedundancyScheme.MAX_SHARDS)
            .mapToObj(RedundancyScheme::forDrives)
            .filter(scheme -> !scheme.isCopies())
            .distinct()
            .toList();

    private final CompletableFuture<Void> done;

    ErasureCoderWarmUp(ErasureCoding coding) {
        done = CompletableFuture.runAsync(
                () -> SCHEMES.forEach(scheme -> coding.warmUp(scheme.data(), scheme.parity())),
                work -> Thread.ofPlatform().daemon().name("coder-warm-up").start(work));
    }

    /** Spring Boot reports readiness only after all runners have returned. */
    @Override
    public void run(ApplicationArguments arguments) {
        done.join();
    }
}
