package dev.anvil.cli.minio;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cli.minio.MinioIdentities.Group;
import dev.anvil.cli.minio.MinioIdentities.ServiceAccount;
import dev.anvil.cli.minio.MinioIdentities.User;
import dev.anvil.client.XmlResponseElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemovedIdentityFinderTest {
    private static final MinioIdentities MINIO = new MinioIdentities(
            Map.of(),
            List.of(new User("web", "secret", true, List.of("readonly"))),
            List.of(
                    new Group("staff", true, List.of("web"), List.of("readonly")),
                    new Group("paused", false, List.of(), List.of("readwrite"))),
            List.of(new ServiceAccount("tool", "secret", "web", true, "", "", Optional.empty(), Optional.empty())));

    /** By the action and its parameter. */
    private final Map<String, List<XmlResponseElement>> anvil = new HashMap<>();

    @Test
    void namesWhatOnlyAnvilHasAndStillAccepts() throws Exception {
        List.of("root", "web", "left", "disabled").forEach(user -> add("ListUsers /minio/", "UserName", user));
        List.of("staff", "paused").forEach(group -> add("ListGroups /minio/", "GroupName", group));
        List.of("web", "tool", "leaked")
                .forEach(key -> add("ListAccessKeys web", "AccessKeyId", key, "Status", "Active"));
        add("ListAccessKeys root", "AccessKeyId", "root", "Status", "Active");
        add("ListAccessKeys left", "AccessKeyId", "left", "Status", "Active");
        add("ListAccessKeys disabled", "AccessKeyId", "disabled", "Status", "Inactive");
        add("ListAttachedUserPolicies root", "PolicyName", "consoleAdmin", "PolicyArn", "arn:admin");
        add("ListAttachedUserPolicies web", "PolicyName", "readonly", "PolicyArn", "arn:read");
        add("ListAttachedUserPolicies web", "PolicyName", "readwrite", "PolicyArn", "arn:write");
        add("ListAttachedGroupPolicies staff", "PolicyName", "readonly", "PolicyArn", "arn:read");
        add("ListAttachedGroupPolicies paused", "PolicyName", "readwrite", "PolicyArn", "arn:write");
        List.of("staff", "paused").forEach(group -> add("ListGroupsForUser web", "GroupName", group));

        List<String> found = new RemovedIdentityFinder(
                        (action, _, parameters) ->
                                anvil.getOrDefault(action + " " + String.join("", parameters.values()), List.of()),
                        MINIO,
                        "root")
                .find();

        assertThat(found)
                .containsExactly(
                        "access key leaked of user web: aws iam delete-access-key --user-name web --access-key-id leaked",
                        "policy readwrite of user web: aws iam detach-user-policy --user-name web --policy-arn arn:write",
                        "member web of group paused: aws iam remove-user-from-group --user-name web --group-name paused",
                        "user left with the access key left: aws iam delete-access-key --user-name left --access-key-id left",
                        "policy readwrite of group paused: aws iam detach-group-policy --group-name paused --policy-arn arn:write");
    }

    private void add(String list, String... namesAndValues) {
        List<XmlResponseElement> fields = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.add(new XmlResponseElement(namesAndValues[i], namesAndValues[i + 1], List.of()));
        }
        anvil.computeIfAbsent(list, _ -> new ArrayList<>()).add(new XmlResponseElement("member", "", fields));
    }
}
