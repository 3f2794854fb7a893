package dev.anvil.console.peer;

import dev.anvil.client.IamCalls;
import dev.anvil.client.XmlResponseElement;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Calls the actions of IAM by name, with text parameters and a result in XML. With the SDK's client, which has a method
 * for each action, users, groups and roles could not share code.
 */
public interface IamClient {
    /** Executes an action and returns its result. Throws an exception of the SDK or of gRPC if IAM refuses it. */
    XmlResponseElement call(String action, Map<String, String> parameters);

    String accountId();

    /** Returns the items of a list. The first page is requested at once, and each further one when it is needed. */
    default Stream<XmlResponseElement> list(String action, String element, Map<String, String> parameters) {
        Map<String, String> request = new HashMap<>(parameters);
        request.put("MaxItems", "1000");
        return IamCalls.pages(request, page -> call(action, page)).flatMap(page -> page.members(element).stream());
    }
}
