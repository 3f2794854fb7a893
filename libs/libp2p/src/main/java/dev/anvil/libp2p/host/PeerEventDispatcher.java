package dev.anvil.libp2p.host;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Notifies listeners on one thread. The number of queued events is limited by the number of connections. */
final class PeerEventDispatcher {

    private final List<PeerListener> listeners = new CopyOnWriteArrayList<>();
    private final EventThread thread;

    PeerEventDispatcher(EventThread thread) {
        this.thread = thread;
    }

    void add(PeerListener listener) {
        listeners.add(listener);
    }

    void notifyListeners(Consumer<PeerListener> event) {
        listeners.forEach(listener -> thread.run(() -> event.accept(listener)));
    }
}
