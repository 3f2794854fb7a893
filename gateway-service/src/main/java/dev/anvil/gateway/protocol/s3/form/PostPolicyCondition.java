package dev.anvil.gateway.protocol.s3.form;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** A condition of a form's policy. */
sealed interface PostPolicyCondition {
    boolean isMet(Map<String, String> fields);

    /** Returns the lower-case name of the field that the condition refers to. */
    Optional<String> field();

    /** The field must have exactly this value. */
    record Equal(String name, String value) implements PostPolicyCondition {
        @Override
        public boolean isMet(Map<String, String> fields) {
            return value.equals(fields.get(name));
        }

        @Override
        public Optional<String> field() {
            return Optional.of(name);
        }

        @Override
        public String toString() {
            return "[\"eq\", \"$" + name + "\", \"" + value + "\"]";
        }
    }

    /** The field must start with this prefix. An empty prefix allows any value, and the field may be absent. */
    record StartsWith(String name, String prefix) implements PostPolicyCondition {
        @Override
        public boolean isMet(Map<String, String> fields) {
            String value = fields.get(name);
            if (value == null) {
                return prefix.isEmpty();
            }
            // There may be several content types, each of which must match.
            return name.equals("content-type")
                    ? Arrays.stream(value.split(",", -1))
                            .allMatch(type -> type.strip().startsWith(prefix))
                    : value.startsWith(prefix);
        }

        @Override
        public Optional<String> field() {
            return Optional.of(name);
        }

        @Override
        public String toString() {
            return "[\"starts-with\", \"$" + name + "\", \"" + prefix + "\"]";
        }
    }

    /** Limits the length of the file, which is known only at its end. */
    record Length(long min, long max) implements PostPolicyCondition {
        static final Length ANY = new Length(0, Long.MAX_VALUE);

        @Override
        public boolean isMet(Map<String, String> fields) {
            return true;
        }

        @Override
        public Optional<String> field() {
            return Optional.empty();
        }
    }
}
