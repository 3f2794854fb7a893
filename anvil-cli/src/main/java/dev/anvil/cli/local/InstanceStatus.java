package dev.anvil.cli.local;

import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.cli.output.RebalancingProgressFormatter;
import dev.anvil.cli.output.RedundancyFormatter;
import dev.anvil.cli.output.StandardStream;
import dev.anvil.cli.output.Table;
import dev.anvil.cli.output.TextStyle;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.NodeInfo;
import dev.anvil.status.SpaceFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a store, and of the instance on this machine if it was asked through one.
 *
 * @param data the data folder; empty, like the other facts about the process, if the gateway runs elsewhere
 * @param findings those of the whole store
 * @param warnings what the services of this process report about themselves
 */
record InstanceStatus(
        boolean running,
        String state,
        long pid,
        String data,
        String endpoint,
        String s3Endpoint,
        String management,
        String region,
        String cluster,
        List<Service> services,
        List<BackgroundTaskStatus> tasks,
        List<Memory> memory,
        List<NodeInfo> nodes,
        List<Drive> drives,
        @Nullable DriveSpace space,
        @Nullable SpaceDescription use,
        @Nullable RedundancyReport redundancy,
        String coder,
        @Nullable RebalancingStatus rebalancing,
        List<Finding> findings,
        List<String> warnings) {
    static final int NEEDS_ATTENTION = 3;

    /** A service and its address. */
    record Service(String name, String address, String state) {}

    /**
     * A background task of a service.
     *
     * @param state how often it runs, how long its current run has lasted, or why its last run failed
     */
    record BackgroundTaskStatus(String service, String name, String state) {}

    /**
     * The memory that the process keeps for clients for one purpose.
     *
     * @param area {@code heap} or {@code direct}
     */
    record Memory(String account, String area, long usedBytes, long limitBytes) {
        Memory plus(Memory other) {
            return new Memory(account, area, usedBytes + other.usedBytes, limitBytes + other.limitBytes);
        }
    }

    /** A drive of this node or another one. */
    record Drive(
            String path,
            String node,
            String driveId,
            NodeInfo.State state,
            String problem,
            long capacityBytes,
            long usedBytes,
            long freeBytes) {}

    static InstanceStatus stopped(String data) {
        return notReady(data, "stopped", OptionalLong.empty(), Optional.empty());
    }

    static InstanceStatus notReady(String data, String state, OptionalLong pid, Optional<String> warning) {
        return new InstanceStatus(
                pid.isPresent(),
                state,
                pid.orElse(0),
                data,
                "",
                "",
                "",
                "",
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                null,
                null,
                "",
                null,
                List.of(),
                warning.stream().toList());
    }

    /** A degraded store fails only on request, because a health check would restart it during its repair. */
    int exitCode(boolean check) {
        if (!state.equals(InstanceStatusReader.READY)) {
            return 1;
        }
        boolean isFine = knowsRedundancy() && findings.stream().noneMatch(Finding::isProblem);
        return check && !isFine ? NEEDS_ATTENTION : 0;
    }

    boolean isLocal() {
        return !data.isEmpty();
    }

    private boolean knowsRedundancy() {
        return redundancy != null && redundancy.state() != RedundancyReport.State.COUNTING;
    }

    /** Begins with the verdict. Services, nodes and drives that are up are only listed if it is verbose. */
    String text(boolean verbose) {
        String verdict =
                "anvil " + (isLocal() ? "in " + data : "at " + endpoint) + " is " + verdict() + "\n" + problems();
        if (isLocal() ? services.isEmpty() : nodes.isEmpty()) {
            return verdict;
        }
        List<Table> tables = new ArrayList<>(
                List.of(summary(verbose), nodeTable(verbose), driveTable(verbose), serviceTable(verbose)));
        if (verbose) {
            tables.addAll(List.of(taskTable(), memoryTable()));
        }
        return verdict
                + tables.stream()
                        .filter(Table::hasRows)
                        .map(table -> "\n" + table.render())
                        .collect(Collectors.joining());
    }

    private String verdict() {
        if (!state.equals(InstanceStatusReader.READY)) {
            return state + (running && isLocal() ? " (process " + pid + ")" : "");
        }
        if (findings.stream().anyMatch(finding -> finding.kind() == Finding.Kind.OBJECTS_UNREADABLE)) {
            return "running, but some objects cannot be read";
        }
        long critical = findings.stream()
                .filter(finding -> finding.severity() == Severity.BAD)
                .count();
        if (critical > 0) {
            return "running, with " + HumanReadableText.count(critical, "critical problem");
        }
        long problems = findings.stream().filter(Finding::isProblem).count() + warnings.size();
        if (problems > 0) {
            return "running, with " + HumanReadableText.count(problems, "warning");
        }
        return knowsRedundancy() ? "healthy" : "running, but its redundancy is not known";
    }

    private static String label(Severity severity) {
        return switch (severity) {
            case BAD -> TextStyle.BAD.on(StandardStream.OUT, "CRITICAL ");
            case WARN -> TextStyle.WARNING.on(StandardStream.OUT, "WARNING  ");
            case INFO -> "notice   ";
        };
    }

    private String problems() {
        return Stream.concat(
                        findings.stream()
                                .filter(Finding::belongsInStatus)
                                .map(finding -> label(finding.severity()) + HumanReadableText.escaped(finding.text())),
                        warnings.stream().map(text -> label(Severity.WARN) + HumanReadableText.escaped(text)))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private Table summary(boolean verbose) {
        Table summary = NodeInfo.areSeparateServices(nodes)
                ? new Table("services", serviceCounts())
                : new Table("nodes", nodes.isEmpty() ? "unknown" : counts(nodes));
        addSpace(summary, verbose);
        if (redundancy == null) {
            summary.row("redundancy", isLocal() ? "unknown, because no gateway of this node can be asked" : "unknown");
        } else {
            RedundancyFormatter.addRows(redundancy, summary);
        }
        if (rebalancing != null) {
            summary.row("rebalancing", RebalancingProgressFormatter.of(rebalancing));
            RebalancingProgressFormatter.oldShards(rebalancing).ifPresent(note -> summary.row("note", note));
        }
        if (isLocal() && !endpoint.isEmpty()) {
            summary.row("S3 endpoint", s3Endpoint).row("API endpoint", endpoint);
        }
        summary.row("region", region);
        if (verbose && isLocal()) {
            summary.row("management", management)
                    .row("cluster", cluster)
                    .row("process", pid)
                    .row("coder", withAdvice(coder));
        }
        return summary;
    }

    private Table nodeTable(boolean all) {
        Table table = new Table("NODE", "NAME", "STATE", "ROLES", "DRIVES", "USED", "FREE", "SINCE");
        nodes.stream()
                .filter(node -> all || node.state() != NodeInfo.State.UP)
                .forEach(node -> table.row(
                        node.address(),
                        node.name(),
                        node.state(),
                        String.join(",", node.roles()),
                        node.drives().size(),
                        new HumanReadableBytes(node.usedBytes()),
                        new HumanReadableBytes(DriveSpace.of(List.of(node)).freeBytes()),
                        node.since()));
        return table;
    }

    private Table driveTable(boolean all) {
        Table table = new Table("DRIVE", "NODE", "STATE", "USED", "FREE");
        drives.stream()
                .filter(drive -> all || drive.state() != NodeInfo.State.UP)
                .forEach(drive -> table.row(
                        drive.path(),
                        drive.node(),
                        drive.state(),
                        new HumanReadableBytes(drive.usedBytes()),
                        new HumanReadableBytes(drive.freeBytes())));
        return table;
    }

    private Table serviceTable(boolean all) {
        Table table = new Table("SERVICE", "ADDRESS", "STATE");
        services.stream()
                .filter(service -> all || !service.state().equals("up"))
                .forEach(service -> table.row(service.name(), service.address(), service.state()));
        return table;
    }

    private Table taskTable() {
        Table table = new Table("BACKGROUND TASK", "SERVICE", "STATE");
        tasks.forEach(task -> table.row(task.name(), task.service(), task.state()));
        return table;
    }

    private Table memoryTable() {
        Table table = new Table("MEMORY FOR CLIENTS", "AREA", "USED", "LIMIT");
        memory.forEach(account -> table.row(
                account.account(),
                account.area(),
                new HumanReadableBytes(account.usedBytes()),
                new HumanReadableBytes(account.limitBytes())));
        return table;
    }

    private String serviceCounts() {
        return NodeInfo.ROLES.stream()
                .map(role -> {
                    List<NodeInfo> instances = nodes.stream()
                            .filter(node -> node.roles().contains(role))
                            .toList();
                    return role + " " + (instances.isEmpty() ? "none" : counts(instances));
                })
                .collect(Collectors.joining("; "));
    }

    private static String counts(List<NodeInfo> nodes) {
        return NodeInfo.counts(nodes).entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
    }

    private void addSpace(Table summary, boolean verbose) {
        if (space == null || use == null || redundancy == null) {
            summary.row("space", "unknown");
            return;
        }
        summary.row(
                        "space",
                        (new HumanReadableBytes(space.usedBytes()) + " used, "
                                        + new HumanReadableBytes(space.freeBytes()) + " free, which is room for "
                                        + SpaceFormatter.room(use) + ". " + SpaceFormatter.limits(use))
                                .strip())
                .row("  used by", SpaceFormatter.use(use));
        if (!verbose) {
            return;
        }
        long catalogue = redundancy.catalogue().stream()
                .mapToLong(CatalogueServer::sizeBytes)
                .sum();
        summary.row(
                "  besides",
                new HumanReadableBytes(use.getIndexBytes()) + " indexes, "
                        + new HumanReadableBytes(use.getPreparedBytes()) + " prepared for uploads, "
                        + new HumanReadableBytes(catalogue)
                        + " in each copy of the catalogue"
                        + (use.hasLogBytes()
                                ? ", " + new HumanReadableBytes(use.getLogBytes()) + " in its write-ahead log"
                                : ""));
    }

    private static String withAdvice(String coder) {
        return coder.equals("java")
                ? coder + " (a build with gcc and libisal-dev installed has ISA-L, which is faster)"
                : coder;
    }
}
