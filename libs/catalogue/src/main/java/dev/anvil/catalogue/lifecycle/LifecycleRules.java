package dev.anvil.catalogue.lifecycle;

import dev.anvil.catalogue.lifecycle.LifecycleRule.Expiration;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The lifecycle rules of a bucket, and their decisions about single versions. */
public record LifecycleRules(List<LifecycleRule> rules) {
    /** How often all versions of a large bucket are evaluated, and not only the keys that are due or have changed. */
    public static final Duration SCAN_INTERVAL = Duration.ofDays(30);

    public LifecycleRules {
        rules = List.copyOf(rules);
    }

    /** The time at which an action is due, and the id of the rule that demands it. */
    public record Due(Instant when, String rule) {}

    /** Returns the enabled rules that do more than abort uploads. */
    public LifecycleRules forVersions() {
        return new LifecycleRules(enabledRules()
                .filter(rule -> rule.expiration() != null || rule.noncurrent() != null)
                .toList());
    }

    /** Returns the enabled rules that abort uploads. */
    public LifecycleRules forUploads() {
        return new LifecycleRules(
                enabledRules().filter(rule -> rule.abortAfterDays() != null).toList());
    }

    /** Returns the prefix that all enabled rules share. No rule applies to a key outside of it. */
    public String commonPrefix() {
        List<String> prefixes =
                enabledRules().map(rule -> rule.filter().prefix()).toList();
        if (prefixes.isEmpty()) {
            return "";
        }
        String common = prefixes.getFirst();
        for (String prefix : prefixes) {
            while (!prefix.startsWith(common)) {
                common = common.substring(0, common.length() - 1);
            }
        }
        // The prefix must not end within a surrogate pair.
        return !common.isEmpty() && Character.isHighSurrogate(common.charAt(common.length() - 1))
                ? common.substring(0, common.length() - 1)
                : common;
    }

    /** Returns when a current version expires, by the rule that is due first. */
    public Optional<Due> currentVersionExpiration(
            LifecycleCalendar calendar, String key, long size, Instant modified, Supplier<Map<String, String>> tags) {
        return enabledRules()
                .flatMap(rule -> dueDate(calendar, rule, modified).stream()
                        .filter(_ -> rule.filter().matches(key, size, tags)))
                .min(Comparator.comparing(Due::when));
    }

    private static Optional<Due> dueDate(LifecycleCalendar calendar, LifecycleRule rule, Instant modified) {
        return switch (rule.expiration()) {
            case null -> Optional.empty();
            case Expiration.AfterDays after -> Optional.of(new Due(calendar.due(modified, after.days()), rule.id()));
            case Expiration.OnDate on -> Optional.of(new Due(on.date(), rule.id()));
            case Expiration.ExpiredDeleteMarkers _ -> Optional.empty();
        };
    }

    /** Returns when a delete marker expires that is the only version of its object. */
    public Optional<Instant> deleteMarkerExpiration(LifecycleCalendar calendar, String key, Instant modified) {
        return enabledRules()
                .filter(rule -> key.startsWith(rule.filter().prefix()))
                .flatMap(rule -> rule.expiration() instanceof Expiration.ExpiredDeleteMarkers
                        ? Stream.of(Instant.EPOCH)
                        : dueDate(calendar, rule, modified).map(Due::when).stream())
                .min(Comparator.naturalOrder());
    }

    /**
     * Returns when a noncurrent version expires, unless that is after {@code horizon}.
     *
     * @param since when the version became noncurrent
     * @param newer the number of newer noncurrent versions
     */
    public Optional<Instant> noncurrentExpiration(
            LifecycleCalendar calendar,
            String key,
            long size,
            Instant since,
            int newer,
            Instant horizon,
            Supplier<Map<String, String>> tags) {
        return enabledRules()
                .flatMap(rule -> Stream.ofNullable(rule.noncurrent())
                        .filter(expiration -> newer >= expiration.newerVersions())
                        .map(expiration -> calendar.due(since, expiration.days()))
                        .filter(due -> !due.isAfter(horizon) && rule.filter().matches(key, size, tags)))
                .min(Comparator.naturalOrder());
    }

    /** Returns whether an incomplete multipart upload is aborted. */
    public boolean isUploadDue(LifecycleCalendar calendar, String key, Instant initiated, Instant now) {
        return enabledRules().anyMatch(rule -> {
            Integer days = rule.abortAfterDays();
            return days != null
                    && key.startsWith(rule.filter().prefix())
                    && !calendar.due(initiated, days).isAfter(now);
        });
    }

    private Stream<LifecycleRule> enabledRules() {
        return rules.stream().filter(LifecycleRule::enabled);
    }
}
