package dev.anvil.brokers;

import dev.anvil.testkit.ChildProcess;
import java.util.List;

/** A broker on the loopback interface. It requires TLS and a password of Anvil, and keeps its data over a restart. */
interface TestBroker {
    String USER = "anvil";
    String PASSWORD = "a \"quoted\" \\ secret";

    /** The port for Anvil. The certificate and its key are the files {@code cert.pem} and {@code key.pem}. */
    int port();

    /** Returns when the broker is ready. */
    ChildProcess start() throws Exception;

    /** Creates the topic, stream or queue that the documentation names. */
    void createDestination() throws Exception;

    /** Returns all messages that the broker has stored, those of a key in their order. */
    List<String> messages() throws Exception;
}
