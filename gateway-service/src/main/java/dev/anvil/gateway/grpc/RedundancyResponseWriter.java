package dev.anvil.gateway.grpc;

import dev.anvil.admin.v1.GetRedundancyResponse;
import dev.anvil.admin.v1.GetRedundancyResponse.Severity;
import dev.anvil.admin.v1.GetRedundancyResponse.State;
import dev.anvil.admin.v1.GetRedundancyResponse.Survives;
import dev.anvil.catalogue.peer.CopiesProtoConverter;
import dev.anvil.catalogue.redundancy.CatalogueCopies;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.RedundancyReport;

/** Converts the report about the redundancy for the administration API. */
final class RedundancyResponseWriter {
    private RedundancyResponseWriter() {}

    static GetRedundancyResponse message(RedundancyReport report) {
        RedundancyReport.StoredObjects objects = report.objects();
        GetRedundancyResponse.Builder message = GetRedundancyResponse.newBuilder()
                .setState(
                        switch (report.state()) {
                            case COMPLETE -> State.STATE_COMPLETE;
                            case COUNTING -> State.STATE_COUNTING;
                            case DEGRADED -> State.STATE_DEGRADED;
                            case UNREADABLE -> State.STATE_UNREADABLE;
                            case UNKNOWN -> State.STATE_UNKNOWN;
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

    static GetRedundancyResponse.Finding message(Finding finding) {
        return GetRedundancyResponse.Finding.newBuilder()
                .setKind(finding.kind().toString())
                .setSubject(finding.subject())
                .setPage(finding.page())
                .setSeverity(
                        switch (finding.severity()) {
                            case BAD -> Severity.SEVERITY_BAD;
                            case WARN -> Severity.SEVERITY_WARN;
                            case INFO -> Severity.SEVERITY_INFO;
                        })
                .setTitle(finding.title())
                .setExplanation(finding.explanation())
                .build();
    }

    private static Survives survives(int disks, int nodes, int zones) {
        return Survives.newBuilder()
                .setDisks(disks)
                .setNodes(nodes)
                .setZones(zones)
                .build();
    }
}
