package dev.anvil.applications;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line of the gateway's access log. */
record LoggedRequest(String method, String path, String operation, int status, String code) {
    private static final Pattern LINE =
            Pattern.compile("gateway\\.access: \\S+ \\S+ \\S+ (\\S+) (\\S+) (\\S+) (\\d{3}) (\\S+) ");

    /** Programs end downloads that they no longer need, and Polars those that are slow. */
    private static final int CLOSED_BY_CLIENT = 499;

    private static final Set<String> BUCKET_PROBES = Set.of("HeadBucket", "GetBucketLocation");

    static Optional<LoggedRequest> parse(String line) {
        Matcher fields = LINE.matcher(line);
        return fields.find()
                ? Optional.of(new LoggedRequest(
                        fields.group(1),
                        fields.group(2),
                        fields.group(3),
                        Integer.parseInt(fields.group(4)),
                        fields.group(5)))
                : Optional.empty();
    }

    /** A failure of the server is never expected, but 501 for an unsupported feature can be. */
    boolean isUnexpected(List<String> expectedRefusals) {
        if (status < 400 || status == CLOSED_BY_CLIENT || reportsAbsence()) {
            return false;
        }
        return (status >= 500 && status != 501) || !expectedRefusals.contains(operation + ":" + code);
    }

    /**
     * All programs ask for objects and settings that may not exist. They do not use a missing bucket or upload, unless
     * the server has misunderstood or lost something.
     */
    private boolean reportsAbsence() {
        return status == 404
                && switch (code) {
                    case "NoSuchBucket" -> BUCKET_PROBES.contains(operation);
                    case "NoSuchUpload" -> false;
                    default -> code.startsWith("NoSuch") || code.contains("NotFound");
                };
    }

    @Override
    public String toString() {
        return operation + ":" + code + " (" + status + " for " + method + " " + path + ")";
    }
}
