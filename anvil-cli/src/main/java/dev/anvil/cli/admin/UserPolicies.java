package dev.anvil.cli.admin;

import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.client.AdminClient;
import dev.anvil.client.FolderPermission;
import dev.anvil.client.IamCalls;
import dev.anvil.client.ShortPolicies;
import dev.anvil.client.XmlResponseElement;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.ShortPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and changes the policies of one user with the actions of IAM. */
final class UserPolicies {
    private static final String NAME = "PolicyName";
    private static final String ARN = "PolicyArn";

    /** A policy as the command line gives it. */
    sealed interface Requested {
        String name();
    }

    record Inline(String name, String document) implements Requested {}

    /** A policy that exists already. */
    record Named(String name) implements Requested {}

    record ShortForm(ShortPolicy policy) implements Requested {
        @Override
        public String name() {
            return policy.name();
        }
    }

    private final AdminClient server;
    private final String tenant;
    private final String user;

    UserPolicies(AdminClient server, String tenant, String user) {
        this.server = server;
        this.tenant = tenant;
        this.user = user;
    }

    /** Looks all names up before it changes anything. */
    void grant(List<Requested> policies) {
        policies.stream().map(this::granting).toList().forEach(Runnable::run);
    }

    private Runnable granting(Requested requested) {
        return switch (requested) {
            case Inline(String name, String document) ->
                () -> call("PutUserPolicy", Map.of(NAME, name, "PolicyDocument", document));
            case ShortForm(ShortPolicy policy) ->
                () -> server.users()
                        .grantPolicy(PolicyRequest.newBuilder()
                                .setTenant(tenant)
                                .setUser(user)
                                .setPolicy(ShortPolicies.message(policy))
                                .build());
            case Named(String name) -> {
                String arn = find(list("ListPolicies", "Policies"), "Arn", name)
                        .orElseThrow(() -> new CommandFailure(
                                "there is no policy '" + name + "'; the name of a file must end with .json"));
                yield () -> call("AttachUserPolicy", Map.of(ARN, arn));
            }
        };
    }

    /** Changes nothing unless the user has all of the policies. */
    void revoke(List<Requested> policies) {
        policies.stream().distinct().map(this::revoking).toList().forEach(Runnable::run);
    }

    private Runnable revoking(Requested requested) {
        if (inlineNames().contains(requested.name())) {
            return () -> call("DeleteUserPolicy", Map.of(NAME, requested.name()));
        }
        String arn = find(attached(), ARN, requested.name())
                .orElseThrow(() -> new CommandFailure("user " + user + " does not have the permission '"
                        + (requested instanceof Inline inline ? inWords(inline) : requested.name())
                        + "'; its permissions: " + text(inWords(), ", ")));
        return () -> call("DetachUserPolicy", Map.of(ARN, arn));
    }

    /** Returns a line for each policy and each group. */
    List<String> inWords() {
        List<String> lines = new ArrayList<>();
        for (String name : inlineNames()) {
            String document = call("GetUserPolicy", Map.of(NAME, name)).decoded("PolicyDocument");
            lines.add(inWords(new Inline(name, document)));
        }
        attached().forEach(policy -> lines.add("policy " + policy.text(NAME)));
        list("ListGroupsForUser", "Groups").forEach(group -> lines.add("those of group " + group.text("GroupName")));
        return lines;
    }

    static String text(List<String> permissions, String separator) {
        return permissions.isEmpty() ? "none" : String.join(separator, permissions);
    }

    private static String inWords(Inline policy) {
        return FolderPermission.recognise(policy.document())
                .map(permission -> "may " + permission.text())
                .orElse("policy " + policy.name());
    }

    private static Optional<String> find(List<XmlResponseElement> policies, String arnField, String nameOrArn) {
        List<String> arns = policies.stream()
                .filter(policy -> policy.text(NAME).equals(nameOrArn)
                        || policy.text(arnField).equals(nameOrArn))
                .map(policy -> policy.text(arnField))
                .toList();
        if (arns.size() > 1) {
            throw new CommandFailure("several policies are named " + nameOrArn + ": give " + String.join(" or ", arns));
        }
        return arns.stream().findFirst();
    }

    private List<String> inlineNames() {
        return list("ListUserPolicies", "PolicyNames").stream()
                .map(XmlResponseElement::text)
                .toList();
    }

    private List<XmlResponseElement> attached() {
        return list("ListAttachedUserPolicies", "AttachedPolicies");
    }

    private List<XmlResponseElement> list(String action, String element) {
        return IamCalls.pages(Map.of(), parameters -> call(action, parameters))
                .flatMap(page -> page.members(element).stream())
                .toList();
    }

    private XmlResponseElement call(String action, Map<String, String> parameters) {
        Map<String, String> all = new HashMap<>(parameters);
        all.put("UserName", user);
        return IamCalls.call(server, tenant, action, all);
    }
}
