package dev.anvil.runtime.background;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The started background tasks of this process. A task enters it by itself, so that one which is created at run time is
 * monitored without any wiring.
 */
public final class BackgroundTaskRegistry {
    /** In the order of their starts. */
    private static final Set<BackgroundTask> STARTED = new CopyOnWriteArraySet<>();

    private BackgroundTaskRegistry() {}

    static void add(BackgroundTask task) {
        STARTED.add(task);
    }

    static void remove(BackgroundTask task) {
        STARTED.remove(task);
    }

    /** Describes the tasks of this process that hang or keep failing. The text is empty if there are none. */
    public static String problems() {
        return describe(STARTED, BackgroundTask::problem);
    }

    /** Names each reason once, because an outage of the database stops many tasks. */
    static String describe(Collection<BackgroundTask> tasks, Function<BackgroundTask, Optional<String>> reasonOf) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (BackgroundTask task : tasks) {
            reasonOf.apply(task)
                    .ifPresent(reason -> names.computeIfAbsent(reason, _ -> new ArrayList<>())
                            .add(task.name()));
        }
        return names.entrySet().stream()
                .map(entry -> sentence(entry.getValue(), entry.getKey()))
                .collect(Collectors.joining("; "));
    }

    private static String sentence(List<String> names, String reason) {
        return (names.size() == 1 ? "the background task %s fails: %s" : "the background tasks %s fail: %s")
                .formatted(String.join(", ", names), reason);
    }

    /** Returns the tasks that are beans of one service, by name. */
    static SortedMap<String, BackgroundTask> reportedBy(BackgroundTaskHealth service) {
        return byName(task -> task.reporter().equals(Optional.of(service)));
    }

    /** Returns the tasks that no service reports, by name. */
    public static SortedMap<String, BackgroundTask> outsideOfServices() {
        return byName(task -> task.reporter().isEmpty());
    }

    /** Further tasks with the same name get a number, so that one does not hide the failure of another. */
    private static SortedMap<String, BackgroundTask> byName(Predicate<BackgroundTask> filter) {
        SortedMap<String, BackgroundTask> tasks = new TreeMap<>();
        STARTED.stream().filter(BackgroundTask::isListed).filter(filter).forEach(task -> {
            String name = task.name();
            for (int number = 2; tasks.containsKey(name); number++) {
                name = task.name() + "-" + number;
            }
            tasks.put(name, task);
        });
        return tasks;
    }
}
