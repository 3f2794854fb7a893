package dev.anvil.testkit;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Selects the tests of the levels in {@link Level#PROPERTY}. Those of other levels are not reported as skipped. */
public final class LevelFilter implements PostDiscoveryFilter {
    @Override
    public FilterResult apply(TestDescriptor test) {
        String names = System.getProperty(Level.PROPERTY);
        if (names == null || !(test.getSource().orElse(null) instanceof MethodSource source)) {
            return FilterResult.included(null);
        }
        List<Level> levels = levelsOf(source.getJavaClass(), source.getJavaMethod());
        return FilterResult.includedIf(
                Arrays.stream(names.split(",")).map(Level::named).anyMatch(levels::contains));
    }

    /** The nearest {@link RunsIn} decides: that of the method, of its class, or of an enclosing class. */
    public static List<Level> levelsOf(Class<?> testClass, Method method) {
        RunsIn nearest = method.getAnnotation(RunsIn.class);
        for (Class<?> type = testClass; nearest == null && type != null; type = type.getEnclosingClass()) {
            nearest = type.getAnnotation(RunsIn.class);
        }
        return nearest == null ? List.of(Level.QUICK) : List.of(nearest.value());
    }
}
