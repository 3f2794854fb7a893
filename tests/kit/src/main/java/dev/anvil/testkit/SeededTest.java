package dev.anvil.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Marks a random test with the parameter {@code long seed}. It runs with the {@link Seed} of the run, and then with
 * each seed that has found a bug before.
 */
@ParameterizedTest(name = "seed {0}")
@ArgumentsSource(SeededTest.Seeds.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SeededTest {
    /** The seeds that have found a bug. They find it only as long as the test makes its choices in the same order. */
    long[] regressions() default {};

    /** Provides the parameter. */
    final class Seeds extends AnnotationBasedArgumentsProvider<SeededTest> {
        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, SeededTest test) {
            return LongStream.concat(LongStream.of(Seed.value()), LongStream.of(test.regressions()))
                    .distinct()
                    .mapToObj(Arguments::of);
        }
    }
}
