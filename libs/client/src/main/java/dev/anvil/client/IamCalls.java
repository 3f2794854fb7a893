package dev.anvil.client;

import dev.anvil.admin.v1.CallIamRequest;
import dev.anvil.model.LazyPages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Executes actions of IAM, whose results are XML. */
public final class IamCalls {
    private IamCalls() {}

    /** Executes an action with all permissions in the account of a tenant. */
    public static XmlResponseElement call(
            AdminClient server, String tenant, String action, Map<String, String> parameters) {
        var request =
                CallIamRequest.newBuilder().setTenant(tenant).setAction(action).putAllParameters(parameters);
        return parse(server.iam().callIam(request.build()).getResult());
    }

    /** Returns the pages of a list, however its calls are sent. */
    public static Stream<XmlResponseElement> pages(
            Map<String, String> parameters, Function<Map<String, String>, XmlResponseElement> call) {
        return LazyPages.ofIam(parameters, call, XmlResponseElement::text);
    }

    public static XmlResponseElement parse(String result) {
        try {
            return XmlResponseElement.parse(result);
        } catch (IOException e) {
            throw new UncheckedIOException("the result of an action is not valid XML", e);
        }
    }
}
