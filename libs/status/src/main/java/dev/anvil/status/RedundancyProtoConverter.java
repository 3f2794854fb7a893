package dev.anvil.status;

import dev.anvil.admin.v1.GetRedundancyResponse;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.redundancy.CatalogueCopies;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.model.redundancy.RedundancyReport.Repair;
import dev.anvil.model.redundancy.RedundancyReport.State;
import dev.anvil.model.redundancy.RedundancyReport.StoredObjects;

/** Converts the report about the redundancy, and findings, to protobuf and back. */
public final class RedundancyProtoConverter {
    private RedundancyProtoConverter() {}

    public static RedundancyReport report(GetRedundancyResponse message) {
        CatalogueCopies copies = CopiesProtoConverter.copies(message.getCatalogue());
        return new RedundancyReport(
                switch (message.getState()) {
                    case STATE_COMPLETE -> State.COMPLETE;
                    case STATE_COUNTING -> State.COUNTING;
                    case STATE_DEGRADED -> State.DEGRADED;
                    case STATE_UNREADABLE -> State.UNREADABLE;
                    case STATE_UNKNOWN, UNRECOGNIZED -> State.UNKNOWN;
                },
                message.getDataShards() == 0
                        ? null
                        : new RedundancyScheme(message.getDataShards(), message.getParityShards()),
                message.getStore().getDisks(),
                message.getStore().getNodes(),
                message.getStore().getZones(),
                message.getSummary(),
                message.getWeakestPart(),
                new StoredObjects(
                        message.getObjects().getDisks(),
                        message.getObjects().getNodes(),
                        message.getObjects().getZones(),
                        message.getDegradedObjects(),
                        message.getDegradedBytes(),
                        message.getUnreadableObjects()),
                new Repair(
                        message.getRepairedObjects(),
                        message.getObjectsToRepair(),
                        message.getRepairRemainingSeconds()),
                copies.servers(),
                copies.backup(),
                message.getFindingsList().stream()
                        .map(RedundancyProtoConverter::finding)
                        .toList());
    }

    public static Finding finding(GetRedundancyResponse.Finding message) {
        return new Finding(
                Kind.parse(message.getKind()).orElse(Kind.OTHER),
                message.getSubject(),
                switch (message.getSeverity()) {
                    case SEVERITY_BAD -> Severity.BAD;
                    case SEVERITY_INFO -> Severity.INFO;
                    case SEVERITY_WARN, SEVERITY_UNSPECIFIED, UNRECOGNIZED -> Severity.WARN;
                },
                message.getTitle(),
                message.getExplanation(),
                message.getPage().isEmpty() ? Finding.CLUSTER_PAGE : message.getPage());
    }

    public static GetRedundancyResponse message(RedundancyReport report) {
        StoredObjects objects = report.objects();
        GetRedundancyResponse.Builder message = GetRedundancyResponse.newBuilder()
                .setState(
                        switch (report.state()) {
                            case COMPLETE -> GetRedundancyResponse.State.STATE_COMPLETE;
                            case COUNTING -> GetRedundancyResponse.State.STATE_COUNTING;
                            case DEGRADED -> GetRedundancyResponse.State.STATE_DEGRADED;
                            case UNREADABLE -> GetRedundancyResponse.State.STATE_UNREADABLE;
                            case UNKNOWN -> GetRedundancyResponse.State.STATE_UNKNOWN;
                        })
                .setStore(survives(report.disks(), report.nodes(), report.zones()))
                .setSummary(report.summary())
                .setWeakestPart(report.weakestPart())
                .setObjects(survives(objects.disks(), objects.nodes(), objects.zones()))
                .setDegradedObjects(objects.degraded())
                .setDegradedBytes(objects.degradedBytes())
                .setUnreadableObjects(objects.unreadable())
                .setRepairedObjects(report.repair().repaired())
                .setObjectsToRepair(report.repair().remaining())
                .setRepairRemainingSeconds(report.repair().remainingSeconds())
                .setCatalogue(CopiesProtoConverter.message(new CatalogueCopies(report.catalogue(), report.backup())));
        RedundancyScheme scheme = report.scheme();
        if (scheme != null) {
            message.setDataShards(scheme.data()).setParityShards(scheme.parity());
        }
        report.findings().forEach(finding -> message.addFindings(message(finding)));
        return message.build();
    }

    public static GetRedundancyResponse.Finding message(Finding finding) {
        return GetRedundancyResponse.Finding.newBuilder()
                .setKind(finding.kind().toString())
                .setSubject(finding.subject())
                .setPage(finding.page())
                .setSeverity(
                        switch (finding.severity()) {
                            case BAD -> GetRedundancyResponse.Severity.SEVERITY_BAD;
                            case WARN -> GetRedundancyResponse.Severity.SEVERITY_WARN;
                            case INFO -> GetRedundancyResponse.Severity.SEVERITY_INFO;
                        })
                .setTitle(finding.title())
                .setExplanation(finding.explanation())
                .build();
    }

    private static GetRedundancyResponse.Survives survives(int disks, int nodes, int zones) {
        return GetRedundancyResponse.Survives.newBuilder()
                .setDisks(disks)
                .setNodes(nodes)
                .setZones(zones)
                .build();
    }
}
