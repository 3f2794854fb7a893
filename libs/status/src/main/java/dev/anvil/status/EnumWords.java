package dev.anvil.status;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The words that people read and type for generated constants: {@code TASK_STATE_DEAD_LETTER} is dead-letter. */
public final class EnumWords {
    private static final Pattern BETWEEN_WORDS = Pattern.compile("(?<=[a-z])(?=[A-Z])");

    private EnumWords() {}

    public static String of(Enum<?> constant) {
        return of(constant.getDeclaringClass().getSimpleName(), constant.name());
    }

    public static String of(String type, String constant) {
        String prefix = BETWEEN_WORDS.matcher(type).replaceAll("-").toLowerCase(Locale.ROOT) + "-";
        String word = constant.toLowerCase(Locale.ROOT).replace('_', '-');
        return word.startsWith(prefix) ? word.substring(prefix.length()) : word;
    }

    /** Returns the constants without the two that protobuf adds for absent and unknown values. */
    public static <E extends Enum<E>> Stream<E> constants(Class<E> type) {
        return Stream.of(type.getEnumConstants())
                .filter(constant -> !Set.of("unspecified", "unrecognized").contains(of(constant)));
    }

    public static <E extends Enum<E>> Optional<E> parse(Class<E> type, String word) {
        return constants(type).filter(constant -> of(constant).equals(word)).findFirst();
    }
}
