package dev.anvil.console.iam;

import dev.anvil.admin.v1.GetUserRequest;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.IamClient;
import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The lists of users, groups and roles, and a page for each of them. */
@Controller
final class IdentityController {
    /** The size of the tables and of the lists of suggestions. */
    private static final int MAX_SHOWN = 200;
    /** Each summary of a policy needs a call. */
    private static final int MAX_SUMMARIES = 30;

    /** The policies of the users still decide which of them may assume the role. */
    private static final String TRUST_ACCOUNT = """
        {
          "Version": "2012-10-17",
          "Statement": [
            {
              "Effect": "Allow",
              "Principal": {"AWS": "arn:aws:iam::%s:root"},
              "Action": "sts:AssumeRole"
            }
          ]
        }\
        """;

    @GetMapping("/access")
    String start() {
        return "redirect:/access/users";
    }

    @GetMapping("/access/{kinds}")
    @ReservesMemory
    String list(
            @PathVariable String kinds,
            @RequestParam(defaultValue = "") String q,
            SelectedAccount account,
            Model model) {
        IamIdentityType type = IamIdentityType.of(kinds);
        model.addAttribute("kind", type);
        model.addAttribute("q", q);
        model.addAttribute("most", MAX_SHOWN);
        model.addAttribute("may", account.may(SelectedAccount.ANY_RESOURCE));
        EmptyIfAccessDenied.get(() -> account.identities().list(type))
                .ifPresent(all -> model.addAttribute("identities", matching(all, q)));
        return "access/identities";
    }

    private static List<IamIdentityInfo> matching(Stream<IamIdentityInfo> all, String q) {
        String words = q.strip().toLowerCase(Locale.ROOT);
        return all.filter(identity -> identity.name().toLowerCase(Locale.ROOT).contains(words))
                .limit(MAX_SHOWN)
                .toList();
    }

    /** The rest of a row, which is loaded when the row becomes visible. */
    @GetMapping("/access/{kinds}/{name}/summary")
    String summary(@PathVariable String kinds, @PathVariable String name, SelectedAccount account, Model model) {
        IdentityClient identities = account.identities();
        if (IamIdentityType.of(kinds) == IamIdentityType.GROUP) {
            model.addAttribute("members", identities.members(name));
            return "access/identities :: group";
        }
        List<AccessKeyInfo> keys = identities.keys(name);
        model.addAttribute("groups", identities.groupsOf(name));
        model.addAttribute("keys", keys);
        keys.stream()
                .map(AccessKeyInfo::lastUsed)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .ifPresent(last -> model.addAttribute("lastUsed", last));
        return "access/identities :: user";
    }

    @PostMapping("/access/{kinds}")
    String create(
            @PathVariable String kinds,
            @RequestParam String name,
            SelectedAccount account,
            HttpServletResponse response) {
        IamIdentityType type = IamIdentityType.of(kinds);
        IamClient client = account.iam();
        new IdentityClient(client)
                .create(type, name, type == IamIdentityType.ROLE ? TRUST_ACCOUNT.formatted(client.accountId()) : "");
        FlashMessage.success(response, "Created the " + type.word() + " " + name);
        return "redirect:/access/" + kinds + "/" + name;
    }

    @GetMapping("/access/{kinds}/{name}")
    @ReservesMemory
    String show(@PathVariable String kinds, @PathVariable String name, SelectedAccount account, Model model) {
        IamIdentityType type = IamIdentityType.of(kinds);
        IdentityClient identities = account.identities();
        IamIdentityInfo identity = identities.get(type, name);
        model.addAttribute("identity", identity);
        model.addAttribute("may", account.may(identity.arn()));
        model.addAttribute("attached", identities.attachedPolicies(type, name));
        model.addAttribute("inline", inlinePolicies(identities, type, name, MAX_SUMMARIES));
        model.addAttribute(
                "policies",
                EmptyIfAccessDenied.get(() -> account.policies().list(MAX_SHOWN))
                        .orElse(List.of()));
        if (type != IamIdentityType.ROLE) {
            boolean user = type == IamIdentityType.USER;
            List<String> related = user ? identities.groupsOf(name) : identities.members(name);
            model.addAttribute("related", related);
            if (user) {
                model.addAttribute("inherited", policiesOfGroups(identities, related));
            }
            model.addAttribute(
                    "others",
                    EmptyIfAccessDenied.get(() -> identities.list(user ? IamIdentityType.GROUP : IamIdentityType.USER))
                            .orElseGet(Stream::empty)
                            .map(IamIdentityInfo::name)
                            .limit(MAX_SHOWN)
                            .toList());
        }
        if (type == IamIdentityType.USER) {
            List<AccessKeyInfo> keys = identities.keys(name);
            model.addAttribute("keys", keys);
            // The administration API knows only users with an access key.
            if (!account.tenant().isEmpty() && !keys.isEmpty()) {
                model.addAttribute(
                        "userInfo",
                        account.administration()
                                .users()
                                .getUser(GetUserRequest.newBuilder()
                                        .setTenant(account.tenant())
                                        .setName(name)
                                        .build()));
            }
        }
        return "access/identity";
    }

    /** The policies that a user has through a group. */
    public record GroupPolicies(String group, List<String> attached, List<PolicyInWords> inline) {}

    /** Leaves out the groups whose policies the person may not list. IAM allows ten groups for a user. */
    private static List<GroupPolicies> policiesOfGroups(IdentityClient identities, List<String> groups) {
        return groups.stream()
                .flatMap(group -> EmptyIfAccessDenied.get(() -> new GroupPolicies(
                                group,
                                identities.attachedPolicies(IamIdentityType.GROUP, group),
                                inlinePolicies(
                                        identities, IamIdentityType.GROUP, group, MAX_SUMMARIES / groups.size())))
                        .stream())
                .toList();
    }

    private static List<PolicyInWords> inlinePolicies(
            IdentityClient identities, IamIdentityType type, String name, int maxSummaries) {
        List<PolicyInWords> summaries = new ArrayList<>();
        for (String policy : identities.inlinePolicies(type, name)) {
            Optional<String> document = summaries.size() < maxSummaries
                    ? EmptyIfAccessDenied.get(() -> identities.policy(type, name, policy))
                    : Optional.empty();
            summaries.add(document.map(json -> PolicyInWords.of(policy, json))
                    .orElseGet(() -> new PolicyInWords(policy, List.of())));
        }
        return summaries;
    }

    /** @param value what the action refers to: a policy, a group or user, or an access key */
    @PostMapping("/access/{kinds}/{name}")
    String change(
            @PathVariable String kinds,
            @PathVariable String name,
            @RequestParam String action,
            @RequestParam(defaultValue = "") String value,
            SelectedAccount account,
            HttpServletResponse response) {
        IamIdentityType type = IamIdentityType.of(kinds);
        IdentityClient identities = account.identities();
        String group = type == IamIdentityType.GROUP ? name : value;
        String member = type == IamIdentityType.GROUP ? value : name;
        switch (action) {
            case "attach" -> identities.attach(type, name, value);
            case "detach" -> identities.detach(type, name, value);
            case "delete-policy" -> identities.deletePolicy(type, name, value);
            case "limit" -> identities.setPermissionsBoundary(type, name, value);
            case "join" -> identities.addMember(group, member);
            case "leave" -> identities.removeMember(group, member);
            case "enable-key" -> identities.enableKey(name, value, true);
            case "disable-key" -> identities.enableKey(name, value, false);
            case "delete-key" -> identities.deleteKey(name, value);
            case "delete" -> {
                identities.delete(type, name);
                FlashMessage.success(response, "Deleted the " + type.word() + " " + name);
                return "redirect:/access/{kinds}";
            }
            default ->
                throw new ProblemException(
                        HttpStatus.BAD_REQUEST, "Unknown action '" + action + "'", "Use the buttons of the page.");
        }
        FlashMessage.success(response, "Saved");
        return "redirect:/access/{kinds}/{name}";
    }
}
