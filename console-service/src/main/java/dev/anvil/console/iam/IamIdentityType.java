package dev.anvil.console.iam;

import dev.anvil.console.page.ProblemException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import org.springframework.http.HttpStatus;

/** The kinds of identities. IAM has the same actions for each of them, with other names. */
public enum IamIdentityType {
    USER("User", "users"),
    GROUP("Group", "users"),
    ROLE("Role", "shield");

    private final String title;
    private final String icon;

    IamIdentityType(String title, String icon) {
        this.title = title;
        this.icon = icon;
    }

    /** Finds a kind by the part of the address that names it. */
    static IamIdentityType of(String path) {
        return Arrays.stream(values())
                .filter(kind -> kind.path().equals(path))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.NOT_FOUND, "Page not found", "The address may be mistyped or out of date."));
    }

    /** Returns the name in the actions of IAM, such as {@code DeleteUser}. */
    public String title() {
        return title;
    }

    public String word() {
        return title.toLowerCase(Locale.ROOT);
    }

    public String path() {
        return word() + "s";
    }

    public String icon() {
        return icon;
    }

    Map<String, String> nameParameter(String name) {
        return Map.of(title + "Name", name);
    }
}
