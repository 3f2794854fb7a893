package dev.anvil.testkit;

import java.lang.reflect.Method;
import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Selects the tests of the levels in {@link Level#PROPERTY}. Those of other levels are not reported as skipped. */
public final class LevelFilter implements PostDiscoveryFilter {
    private final List<Level> selected;

    public LevelFilter() {
        this(Level.running());
    }

    public LevelFilter(List<Level> selected) {
        this.selected = selected;
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(!(test.getSource().orElse(null) instanceof MethodSource source)
                || levelsOf(source.getJavaClass(), source.getJavaMethod()).stream()
                        .anyMatch(selected::contains));
    }

    /** The nearest {@link RunsIn} decides: that of the method, of its class, or of an enclosing class. */
    private static List<Level> levelsOf(Class<?> testClass, Method method) {
        RunsIn nearest = method.getAnnotation(RunsIn.class);
        for (Class<?> type = testClass; nearest == null && type != null; type = type.getEnclosingClass()) {
            nearest = type.getAnnotation(RunsIn.class);
        }
        return nearest == null ? List.of(Level.QUICK) : List.of(nearest.value());
    }
}
