package dev.anvil.policy;

import java.util.Locale;
import java.util.Set;

/** Recognizes condition keys with a special meaning. Keys are not case-sensitive. */
final class ConditionKeyClassifier {
    private static final String OBJECT_TAG = "s3:existingobjecttag/";
    private static final String REQUEST_TAG = "s3:requestobjecttag";
    private static final String OBJECT_LOCK = "s3:object-lock-";
    /** With one of these keys, a statement for all users can be restricted to specific ones. */
    private static final Set<String> RESTRICTING_CALLERS = Set.of(
            "aws:sourceip",
            "aws:sourcearn",
            "aws:sourceaccount",
            "aws:sourcevpc",
            "aws:sourcevpce",
            "aws:userid",
            "aws:username",
            "aws:principalarn",
            "aws:principalaccount",
            "aws:principalorgid",
            "s3:dataaccesspointarn",
            "s3:dataaccesspointaccount");

    private ConditionKeyClassifier() {}

    static boolean isObjectTag(String key) {
        return key.toLowerCase(Locale.ROOT).startsWith(OBJECT_TAG);
    }

    /** Includes {@code s3:RequestObjectTagKeys}. */
    static boolean isRequestTag(String key) {
        return key.regionMatches(true, 0, REQUEST_TAG, 0, REQUEST_TAG.length());
    }

    static boolean isObjectLock(String key) {
        return key.regionMatches(true, 0, OBJECT_LOCK, 0, OBJECT_LOCK.length());
    }

    static boolean describesNewObject(String key) {
        String name = key.toLowerCase(Locale.ROOT);
        return isRequestTag(name)
                || isObjectLock(name)
                || (name.startsWith("s3:x-amz-") && !name.equals("s3:x-amz-content-sha256"));
    }

    static boolean isS3ConditionKey(String key) {
        return key.regionMatches(true, 0, "s3:", 0, 3);
    }

    static boolean restrictsCallers(String key) {
        return RESTRICTING_CALLERS.contains(key.toLowerCase(Locale.ROOT));
    }
}
