package dev.anvil.console.session;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.runtime.memory.MemoryAccount;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits failed sign-ins, so that secrets cannot be guessed. An address with too many failures
 * is refused. An access key that fails from many addresses is refused for those, but never for an address without
 * failures: otherwise anybody could lock its owner out.
 */
final class FailedSignInLimiter {
    static final int PER_ADDRESS_AND_MINUTE = 20;
    static final int PER_NAME_AND_MINUTE = 100;
    static final String REFUSAL = "Too many attempts from this address. Wait a minute, then try again.";

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int MAX_NAME_CHARACTERS = 128;

    /** An entry of the cache with its key and its counter. */
    private static final int ENTRY_BYTES = 200;

    private final Cache<String, AtomicInteger> failures;

    FailedSignInLimiter(MemoryAccount memory, Ticker ticker) {
        this.failures = memory.cache(
                (key, _) -> ENTRY_BYTES + 2 * key.length(),
                options -> options.expireAfterWrite(MINUTE).ticker(ticker));
    }

    /**
     * An attempt counts as a failure of its address while it runs. Concurrent attempts therefore cannot exceed the
     * limit, and cannot occupy all connections while an identity provider does not answer.
     */
    final class Attempt implements AutoCloseable {
        private final AtomicInteger ofAddress;
        private final String name;
        private final boolean admitted;
        private boolean failed;

        private Attempt(AtomicInteger ofAddress, String name) {
            this.ofAddress = ofAddress;
            this.name = name;
            int others = ofAddress.getAndIncrement();
            this.admitted =
                    others == 0 || (others < PER_ADDRESS_AND_MINUTE && count(nameKey(name)) < PER_NAME_AND_MINUTE);
        }

        boolean isAdmitted() {
            return admitted;
        }

        void fail() {
            failed = true;
            if (!name.isEmpty()) {
                counter(nameKey(name)).incrementAndGet();
            }
        }

        @Override
        public void close() {
            if (!failed) {
                ofAddress.decrementAndGet();
            }
        }
    }

    /** @param name the access key or the name of the person; empty if the request has none */
    Attempt begin(String address, String name) {
        return new Attempt(counter(addressKey(address)), name);
    }

    private int count(String key) {
        AtomicInteger counter = failures.getIfPresent(key);
        return counter == null ? 0 : counter.get();
    }

    private AtomicInteger counter(String key) {
        return failures.get(key, _ -> new AtomicInteger());
    }

    private static String nameKey(String name) {
        return "name " + (name.length() > MAX_NAME_CHARACTERS ? name.substring(0, MAX_NAME_CHARACTERS) : name);
    }

    /** Returns an IPv4 address, or the network of an IPv6 address, because each client has 2<sup>64</sup> addresses. */
    private static String addressKey(String address) {
        if (!address.contains(":")) {
            return address;
        }
        try {
            byte[] bytes = InetAddress.getByName(address).getAddress();
            return HexFormat.of().formatHex(bytes.length > 8 ? Arrays.copyOf(bytes, 8) : bytes);
        } catch (UnknownHostException _) {
            return address;
        }
    }
}
