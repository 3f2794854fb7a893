package dev.anvil.gateway.protocol.http.server;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;

/** A round-robin queue, in which the addresses of clients take turns. It is not thread-safe. */
final class AddressQueue<T> {
    private final SequencedMap<String, SequencedSet<T>> waiting = new LinkedHashMap<>();

    void add(String address, T element) {
        waiting.computeIfAbsent(address, _ -> new LinkedHashSet<>()).add(element);
    }

    /** Returns whether the element was waiting. */
    boolean remove(String address, T element) {
        SequencedSet<T> own = waiting.get(address);
        if (own == null || !own.remove(element)) {
            return false;
        }
        if (own.isEmpty()) {
            waiting.remove(address);
        }
        return true;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** The queue must not be empty. */
    T removeNext() {
        Map.Entry<String, SequencedSet<T>> first = waiting.pollFirstEntry();
        T element = first.getValue().removeFirst();
        if (!first.getValue().isEmpty()) {
            waiting.putLast(first.getKey(), first.getValue());
        }
        return element;
    }
}
