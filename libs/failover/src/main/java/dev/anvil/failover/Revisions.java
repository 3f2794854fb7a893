package dev.anvil.failover;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A <a href="https://en.wikipedia.org/wiki/Version_vector">version vector</a> of the members' data folders. A member
 * raises its own revision every few seconds, and publishes it only when it is durable. So if another node knows a
 * higher revision than the member itself, the member was restored from an image or a snapshot.
 */
public record Revisions(Map<String, Long> byMember) {
    public static final Revisions NONE = new Revisions(Map.of());

    public Revisions {
        byMember = Map.copyOf(byMember);
    }

    public long of(String id) {
        return byMember.getOrDefault(id, 0L);
    }

    Revisions raise(String id) {
        return merge(new Revisions(Map.of(id, of(id) + 1)), _ -> true);
    }

    Revisions merge(Revisions other, Predicate<String> keepsId) {
        Map<String, Long> merged = new HashMap<>(byMember);
        other.byMember.forEach((id, revision) -> merged.merge(id, revision, Math::max));
        merged.keySet().removeIf(keepsId.negate());
        return new Revisions(merged);
    }
}
