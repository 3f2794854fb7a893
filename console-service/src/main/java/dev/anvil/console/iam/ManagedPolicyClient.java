package dev.anvil.console.iam;

import dev.anvil.client.XmlResponseElement;
import dev.anvil.console.peer.IamClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The managed policies of the account, as the person may see and change them. */
final class ManagedPolicyClient {
    private static final int MAX_VERSIONS = 5;
    private static final String ARN = "PolicyArn";
    private static final String DOCUMENT = "PolicyDocument";
    private static final String VERSION = "VersionId";

    private final IamClient iam;

    ManagedPolicyClient(IamClient iam) {
        this.iam = iam;
    }

    /** Returns the first policies: those of the account, and then the predefined ones. */
    List<ManagedPolicyInfo> list(int limit) {
        return Stream.of("Local", "AWS")
                .flatMap(scope -> iam.list("ListPolicies", "Policies", Map.of("Scope", scope)))
                .limit(limit)
                .map(ManagedPolicyInfo::of)
                .toList();
    }

    ManagedPolicyInfo get(String arn) {
        return ManagedPolicyInfo.of(iam.call("GetPolicy", Map.of(ARN, arn)).child("Policy"));
    }

    String document(ManagedPolicyInfo policy) {
        return iam.call("GetPolicyVersion", Map.of(ARN, policy.arn(), VERSION, policy.version()))
                .child("PolicyVersion")
                .decoded("Document");
    }

    /** Returns the links to the users, groups and roles that the policy is attached to, by their names. */
    Map<String, String> attachedIdentities(String arn) {
        XmlResponseElement entities = iam.call("ListEntitiesForPolicy", Map.of(ARN, arn, "MaxItems", "200"));
        Map<String, String> links = new LinkedHashMap<>();
        for (IamIdentityType type : IamIdentityType.values()) {
            for (XmlResponseElement entity : entities.members("Policy" + type.title() + "s")) {
                String name = entity.text(type.title() + "Name");
                links.put(type.title() + " " + name, "/access/" + type.path() + "/" + name);
            }
        }
        return links;
    }

    void create(String name, String document) {
        XmlResponseElement _ = iam.call("CreatePolicy", Map.of("PolicyName", name, DOCUMENT, document));
    }

    /** Adds a version and makes it the default. If there are too many versions, the oldest one is deleted. */
    void update(String arn, String document) {
        List<String> others = otherVersions(arn);
        if (others.size() >= MAX_VERSIONS - 1) {
            deleteVersion(arn, others.getLast());
        }
        XmlResponseElement _ =
                iam.call("CreatePolicyVersion", Map.of(ARN, arn, DOCUMENT, document, "SetAsDefault", "true"));
    }

    void delete(String arn) {
        otherVersions(arn).forEach(version -> deleteVersion(arn, version));
        XmlResponseElement _ = iam.call("DeletePolicy", Map.of(ARN, arn));
    }

    /** Returns the versions except the default one, the newest first. */
    private List<String> otherVersions(String arn) {
        return iam.list("ListPolicyVersions", "Versions", Map.of(ARN, arn))
                .filter(version -> version.text("IsDefaultVersion").equals("false"))
                .map(version -> version.text(VERSION))
                .toList();
    }

    private void deleteVersion(String arn, String version) {
        XmlResponseElement _ = iam.call("DeletePolicyVersion", Map.of(ARN, arn, VERSION, version));
    }
}
