package dev.anvil.metadata.iam;

import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.tenant.AccountId;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.model.IamErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A call of an action. The methods validate parameters as AWS does.
 *
 * @param userId the id in IAM of the calling user, or empty if the caller is not a user
 * @param audited the parameters that the action has read, and values that it adds for the audit log
 */
record IamCall(TenantDetails account, Map<String, String> parameters, String userId, Map<String, String> audited) {
    private static final int MAX_NAME = 128;
    private static final int MAX_PATH = 512;
    private static final int MAX_DESCRIPTION = 1_000;
    private static final int MAX_MEMBERS = 100;
    private static final int MAX_TAGS = 50;
    private static final int MAX_TAG_KEY = 128;
    private static final int MAX_TAG_VALUE = 256;
    private static final int DEFAULT_PAGE = 100;
    private static final int MAX_PAGE = 1_000;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_+=,.@-]+");
    private static final Pattern PATH = Pattern.compile("/([\\x21-\\x7e]+/)?");
    private static final Pattern PATH_PREFIX = Pattern.compile("/[\\x21-\\x7e]*");
    private static final Pattern PLAIN = Pattern.compile("[\\t\\n\\r\\x20-\\x7e\\xa1-\\xff]*");
    private static final String HIDDEN = "(hidden)";
    private static final Pattern TAG = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*");

    IamCall {
        parameters = Map.copyOf(parameters);
    }

    IamCall(TenantDetails account, Map<String, String> parameters, String userId) {
        this(account, parameters, userId, new LinkedHashMap<>());
    }

    UUID tenant() {
        return account.id().value();
    }

    AccountId accountId() {
        return account.accountId();
    }

    boolean has(String parameter) {
        return parameters.containsKey(parameter);
    }

    Optional<String> optional(String parameter) {
        Optional<String> value = Optional.ofNullable(parameters.get(parameter));
        value.ifPresent(text -> audited.put(parameter, text));
        return value;
    }

    /** Returns a parameter, or an empty string, whose value must not be in the audit log. */
    String secret(String parameter) {
        audited.put(parameter, HIDDEN);
        return parameters.getOrDefault(parameter, "");
    }

    /**
     * Refuses the call if it has a parameter that the action did not read. A user with a misspelled permissions
     * boundary would have no boundary.
     */
    void requireAllRead() {
        parameters.forEach((name, value) -> {
            // SDKs send empty lists as an empty parameter.
            if (!value.isEmpty() && !audited.containsKey(name)) {
                throw invalid("The parameter " + name + " is unknown. Nothing was changed.");
            }
        });
    }

    /** Returns a required parameter. It must not contain null characters, because PostgreSQL cannot store them. */
    String text(String parameter) {
        String value = optional(parameter).orElseThrow(() -> invalid("The parameter " + parameter + " is missing"));
        if (value.isEmpty() || value.indexOf('\0') >= 0) {
            throw invalid("The parameter " + parameter + " is empty or contains a null character");
        }
        return value;
    }

    String name(String parameter) {
        return name(parameter, MAX_NAME);
    }

    String name(String parameter, int max) {
        return matching(parameter, text(parameter), NAME, max);
    }

    String path(String parameter) {
        return has(parameter) ? matching(parameter, text(parameter), PATH, MAX_PATH) : Identity.DEFAULT_PATH;
    }

    String pathPrefix() {
        return matching("PathPrefix", optional("PathPrefix").orElse(Identity.DEFAULT_PATH), PATH_PREFIX, MAX_PATH);
    }

    String description() {
        return matching("Description", optional("Description").orElse(""), PLAIN, MAX_DESCRIPTION);
    }

    int number(String parameter, int min, int max, int defaultValue) {
        if (!has(parameter)) {
            return defaultValue;
        }
        try {
            int number = Integer.parseInt(text(parameter));
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            throw invalid("The parameter " + parameter + " is not a number");
        }
        throw invalid("The parameter " + parameter + " must be from " + min + " to " + max);
    }

    IamPageRequest page() {
        return new IamPageRequest(
                matching("Marker", optional("Marker").orElse(""), PLAIN, MAX_PATH + MAX_NAME),
                number("MaxItems", 1, MAX_PAGE, DEFAULT_PAGE));
    }

    /** Returns the values of {@code NAME.member.1}, {@code NAME.member.2} and so on. */
    List<String> members(String parameter) {
        List<String> members = new ArrayList<>();
        for (int i = 1; has(parameter + ".member." + i); i++) {
            if (i > MAX_MEMBERS) {
                throw invalid("The parameter " + parameter + " has more than " + MAX_MEMBERS + " members");
            }
            members.add(text(parameter + ".member." + i));
        }
        return members;
    }

    Map<String, String> tags() {
        Map<String, String> tags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 1; has("Tags.member." + i + ".Key"); i++) {
            String key = matching("Tags", text("Tags.member." + i + ".Key"), TAG, MAX_TAG_KEY);
            String value =
                    matching("Tags", optional("Tags.member." + i + ".Value").orElse(""), TAG, MAX_TAG_VALUE);
            if (tags.put(key, value) != null) {
                throw new IamFailure(IamErrorCode.INVALID_INPUT, "Duplicate tag keys found: " + key);
            }
            requireTagLimit(tags.size());
        }
        return tags;
    }

    static void requireTagLimit(long count) {
        if (count > MAX_TAGS) {
            throw new IamFailure(IamErrorCode.LIMIT_EXCEEDED, "Cannot exceed quota for tags: " + MAX_TAGS);
        }
    }

    private static String matching(String parameter, String value, Pattern pattern, int max) {
        if (value.length() > max || !pattern.matcher(value).matches()) {
            throw invalid("The parameter " + parameter + " must have at most " + max
                    + " characters and match the pattern " + pattern);
        }
        return value;
    }

    private static IamFailure invalid(String message) {
        return new IamFailure(IamErrorCode.VALIDATION_ERROR, message);
    }
}
