package dev.anvil.model.redundancy;

import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.finding.Finding;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which failures the store survives now without the loss of an acknowledged write. A gateway computes it, with its
 * sentences; commands, the console and the metrics only show it. The numbers are lower bounds, and alternatives: that
 * many disks may fail, or that many nodes, or that many zones.
 *
 * @param scheme that of new objects while all drives work; null if there are no drives
 * @param summary a short sentence without a period
 * @param weakestPart sentences about what limits the result; empty if only the scheme does
 * @param findings what an operator should know or do; empty only if the state is {@code COMPLETE}
 */
public record RedundancyReport(
        State state,
        @Nullable RedundancyScheme scheme,
        int disks,
        int nodes,
        int zones,
        String summary,
        String weakestPart,
        StoredObjects objects,
        Repair repair,
        List<CatalogueServer> catalogue,
        LastBackup backup,
        List<Finding> findings) {
    /** Whether everything has the redundancy that it should have. */
    public enum State {
        /** No object lacks a shard, and the catalogue lacks none of the standbys that it was given. */
        COMPLETE,
        /** Nothing degraded was found so far. */
        COUNTING,
        DEGRADED,
        UNREADABLE,
        /** Nothing could be counted, so the numbers are 0. */
        UNKNOWN
    }

    /**
     * What the objects survive, apart from the catalogue. Each part of a multipart upload counts as an object.
     *
     * @param degraded the number of objects that lack a shard, including the unreadable ones
     */
    public record StoredObjects(int disks, int nodes, int zones, long degraded, long degradedBytes, long unreadable) {}

    /**
     * The progress of the running repair, in objects.
     *
     * @param remainingSeconds the expected time until the end; 0 if it is not known
     */
    public record Repair(long repaired, long remaining, long remainingSeconds) {
        public long total() {
            return repaired + remaining;
        }

        public Duration timeLeft() {
            return Duration.ofSeconds(remainingSeconds);
        }
    }

    public RedundancyReport {
        catalogue = List.copyOf(catalogue);
        findings = List.copyOf(findings);
    }

    /** @param reason a sentence */
    public static RedundancyReport unknown(@Nullable RedundancyScheme scheme, String reason) {
        String summary = "The redundancy is unknown";
        return new RedundancyReport(
                State.UNKNOWN,
                scheme,
                0,
                0,
                0,
                summary,
                reason,
                new StoredObjects(0, 0, 0, 0, 0, 0),
                new Repair(0, 0, 0),
                List.of(),
                LastBackup.NONE,
                List.of(new Finding(Finding.Kind.REDUNDANCY_UNKNOWN, Finding.Severity.WARN, summary, reason)));
    }

    public boolean isKnown() {
        return state != State.UNKNOWN;
    }

    /** Returns whether the count is incomplete. In the state, DEGRADED and UNREADABLE take precedence over that. */
    public boolean isCounting() {
        return findings.stream().anyMatch(finding -> finding.kind() == Finding.Kind.COUNTING);
    }

    /** Returns whether the store deletes everything when it stops, and so can have no backups. */
    public boolean isEphemeral() {
        return findings.stream().anyMatch(finding -> finding.kind() == Finding.Kind.EPHEMERAL);
    }

    /** Returns whether every object that was counted has enough shards. */
    public boolean isReadable() {
        return isKnown() && state != State.UNREADABLE;
    }

    /** Returns the findings that are more than a notice. */
    public List<Finding> warnings() {
        return findings.stream().filter(Finding::isProblem).toList();
    }

    /** Returns the scheme, the summary and the weakest part in one line. */
    public String text() {
        return ((scheme == null ? "" : scheme + ". ") + summary + ". " + weakestPart).strip();
    }
}
