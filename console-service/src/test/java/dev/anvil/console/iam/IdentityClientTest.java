package dev.anvil.console.iam;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.client.XmlResponseElement;
import dev.anvil.console.peer.IamClient;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class IdentityClientTest {
    private static final String PROPOSED = "{\"Id\":\"proposed\"}";
    private static final String EDITED = "{\"Id\":\"edited\"}";

    private final Map<String, String> policies = new HashMap<>();
    private boolean mayRead = true;

    /** The inline policies of one user. */
    private final IdentityClient identities = new IdentityClient(new IamClient() {
        @Override
        public XmlResponseElement call(String action, Map<String, String> parameters) {
            String name = parameters.getOrDefault("PolicyName", "");
            if (action.equals("PutUserPolicy")) {
                policies.put(name, Objects.requireNonNull(parameters.get("PolicyDocument")));
                return XmlResponseElement.ABSENT;
            }
            if (!mayRead) {
                throw Status.PERMISSION_DENIED.asRuntimeException();
            }
            List<XmlResponseElement> names = policies.keySet().stream()
                    .map(policy -> new XmlResponseElement("member", policy, List.of()))
                    .toList();
            return new XmlResponseElement(
                    "Result",
                    "",
                    List.of(
                            new XmlResponseElement("PolicyNames", "", names),
                            new XmlResponseElement("PolicyDocument", policies.getOrDefault(name, ""), List.of())));
        }

        @Override
        public String accountId() {
            return "111122223333";
        }
    });

    private void add(String document) {
        identities.addPolicy(IamIdentityType.USER, "carla", "allow-cat", document);
    }

    @Test
    void addingAPolicyTwiceStoresItOnce() {
        add(PolicyFormatter.format(PROPOSED));
        add(PROPOSED);

        assertThat(policies).containsOnlyKeys("allow-cat");
    }

    @Test
    void editedPolicyIsNotReplaced() {
        policies.put("allow-cat", EDITED);

        add(PROPOSED);

        assertThat(policies).containsEntry("allow-cat", EDITED).containsValue(PROPOSED);
    }

    @Test
    void policyThatThePersonCannotReadIsNotReplaced() {
        policies.put("allow-cat", EDITED);
        mayRead = false;

        add(PROPOSED);

        assertThat(policies).containsEntry("allow-cat", EDITED).containsValue(PROPOSED);
    }
}
