package dev.anvil.console.peer;

import dev.anvil.client.XmlResponseElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Calls the actions of IAM by name, with text parameters and a result in XML. With the SDK's client, which has a method
 * for each action, users, groups and roles could not share code.
 */
public interface IamClient {
    /** Executes an action and returns its result. Throws an exception of the SDK or of gRPC if IAM refuses it. */
    XmlResponseElement call(String action, Map<String, String> parameters);

    String accountId();

    /** Returns all items of a list, whose pages are requested one after the other. */
    default List<XmlResponseElement> list(String action, String element, Map<String, String> parameters) {
        List<XmlResponseElement> items = new ArrayList<>();
        Map<String, String> page = new HashMap<>(parameters);
        page.put("MaxItems", "1000");
        XmlResponseElement result;
        do {
            result = call(action, page);
            items.addAll(result.members(element));
            page.put("Marker", result.text("Marker"));
        } while (result.text("IsTruncated").equals("true"));
        return items;
    }
}
