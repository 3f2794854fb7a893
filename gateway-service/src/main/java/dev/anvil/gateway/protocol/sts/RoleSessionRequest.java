package dev.anvil.gateway.protocol.sts;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The parameters of a request for a session of a role, with the limits of AWS. */
record RoleSessionRequest(
        String roleArn,
        String name,
        Optional<Duration> duration,
        SessionPolicies policies,
        List<Tag> tags,
        List<String> transitiveTags,
        String sourceIdentity) {
    static final Duration MIN_DURATION = Duration.ofMinutes(15);

    private static final Pattern NAME = Pattern.compile("[\\w+=,.@-]{2,64}");
    private static final int MAX_TAGS = 50;
    private static final int MAX_TAG_KEY_CHARACTERS = 128;
    private static final int MAX_TAG_VALUE_CHARACTERS = 256;

    static RoleSessionRequest of(AwsQueryRequest request) {
        String name = request.required("RoleSessionName");
        requireName("roleSessionName", name);
        String sourceIdentity = request.parameter("SourceIdentity").orElse("");
        if (!sourceIdentity.isEmpty()) {
            requireName("sourceIdentity", sourceIdentity);
        }
        List<Tag> tags = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (int i = 1; request.parameter("Tags.member." + i + ".Key").isPresent(); i++) {
            Tag tag = new Tag(
                    request.required("Tags.member." + i + ".Key"),
                    request.parameter("Tags.member." + i + ".Value").orElse(""));
            if (tag.key().length() > MAX_TAG_KEY_CHARACTERS
                    || tag.value().length() > MAX_TAG_VALUE_CHARACTERS
                    || !keys.add(tag.key())) {
                throw AwsQueryException.validation("The session tag '" + tag.key() + "' is too long or not unique.");
            }
            tags.add(tag);
        }
        if (tags.size() > MAX_TAGS) {
            throw AwsQueryException.validation("A session has at most " + MAX_TAGS + " tags.");
        }
        return new RoleSessionRequest(
                request.required("RoleArn"),
                name,
                duration(request),
                SessionPolicies.of(request),
                tags,
                members(request, "TransitiveTagKeys.member.", "", MAX_TAGS),
                sourceIdentity);
    }

    static Optional<Duration> duration(AwsQueryRequest request) {
        try {
            return request.parameter("DurationSeconds").map(text -> Duration.ofSeconds(Integer.parseInt(text)));
        } catch (NumberFormatException _) {
            throw AwsQueryException.validation("DurationSeconds is not a number.");
        }
    }

    /** Returns the requested duration, or the default. Throws if it is outside the limits. */
    static Duration duration(Optional<Duration> requested, Duration defaultDuration, Duration maxDuration) {
        Duration duration =
                requested.orElse(defaultDuration.compareTo(maxDuration) < 0 ? defaultDuration : maxDuration);
        if (duration.compareTo(MIN_DURATION) < 0 || duration.compareTo(maxDuration) > 0) {
            throw AwsQueryException.validation(
                    "The requested DurationSeconds must be between " + MIN_DURATION.toSeconds() + " and "
                            + maxDuration.toSeconds() + ", the longest duration of this session.");
        }
        return duration;
    }

    static List<String> members(AwsQueryRequest request, String prefix, String suffix, int max) {
        List<String> members = new ArrayList<>();
        for (int i = 1; request.parameter(prefix + i + suffix).isPresent(); i++) {
            members.add(request.required(prefix + i + suffix));
        }
        if (members.size() > max) {
            throw AwsQueryException.validation(
                    "The request has more than " + max + " parameters " + prefix + "N" + suffix);
        }
        return members;
    }

    private static void requireName(String parameter, String value) {
        if (!NAME.matcher(value).matches()) {
            throw AwsQueryException.validation("1 validation error detected: Value at '" + parameter
                    + "' failed to satisfy constraint: Member must satisfy regular expression pattern: [\\w+=,.@-]*"
                    + " and have 2 to 64 characters");
        }
    }
}
