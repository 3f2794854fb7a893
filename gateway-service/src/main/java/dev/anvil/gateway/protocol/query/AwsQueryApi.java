package dev.anvil.gateway.protocol.query;

import dev.anvil.s3.xml.XmlWriter;
import java.util.Set;
import java.util.function.Consumer;

/** An AWS API with the query protocol. */
public interface AwsQueryApi {
    /** Returns the name of the service in signatures, such as {@code sts}. */
    String service();

    /** Returns the XML namespace of the responses. */
    String namespace();

    /** Returns the names of all actions. */
    Set<String> actions();

    /** Returns the actions that authenticate the caller by their parameters instead of a signature. */
    default Set<String> unsignedActions() {
        return Set.of();
    }

    /**
     * Executes an action of {@link #actions}.
     *
     * @return a function that writes the content of the result element
     * @throws AwsQueryException if the action is refused
     */
    Consumer<XmlWriter> execute(AwsQueryRequest request);
}
