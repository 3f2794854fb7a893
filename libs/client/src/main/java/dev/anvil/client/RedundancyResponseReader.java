package dev.anvil.client;

import dev.anvil.admin.v1.BackupDescription;
import dev.anvil.admin.v1.GetRedundancyResponse;
import dev.anvil.admin.v1.MemberDescription;
import dev.anvil.admin.v1.ServerDescription;
import dev.anvil.admin.v1.StandbyDescription;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.CatalogueServer.Standby;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.model.redundancy.RedundancyReport.Repair;
import dev.anvil.model.redundancy.RedundancyReport.State;
import dev.anvil.model.redundancy.RedundancyReport.StoredObjects;
import java.time.Instant;

/**
 * Reads the answer of a gateway about the redundancy. It cannot use {@code CopiesProtoConverter}, because the client
 * must not depend on the libraries of the services.
 */
final class RedundancyResponseReader {
    private RedundancyResponseReader() {}

    static RedundancyReport report(GetRedundancyResponse message) {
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
                message.getCatalogue().getServersList().stream()
                        .map(RedundancyResponseReader::server)
                        .toList(),
                backup(message.getCatalogue().getLastBackup()),
                message.getFindingsList().stream()
                        .map(RedundancyResponseReader::finding)
                        .toList());
    }

    static Finding finding(GetRedundancyResponse.Finding message) {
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

    private static CatalogueServer server(ServerDescription message) {
        return new CatalogueServer(
                message.getDatabasesList(),
                message.getHost(),
                message.getAddress(),
                message.getFolder(),
                message.getSizeBytes(),
                message.hasFreeBytes() ? message.getFreeBytes() : null,
                message.getQuorum(),
                message.getWantedStandbys(),
                message.getStandbysList().stream()
                        .map(RedundancyResponseReader::standby)
                        .toList());
    }

    private static Standby standby(StandbyDescription message) {
        return new Standby(
                message.getName(),
                message.getFolder(),
                switch (message.getState()) {
                    case STATE_SYNCHRONOUS -> Standby.State.SYNCHRONOUS;
                    case STATE_CONNECTED -> Standby.State.CONNECTED;
                    case STATE_ASYNCHRONOUS -> Standby.State.ASYNCHRONOUS;
                    case STATE_FAILED -> Standby.State.FAILED;
                    case STATE_BEHIND, STATE_UNSPECIFIED, UNRECOGNIZED -> Standby.State.BEHIND;
                },
                message.hasLagBytes() ? message.getLagBytes() : null,
                message.getSameMachine(),
                message.hasMember() ? member(message.getMember()) : null);
    }

    private static Standby.Member member(MemberDescription message) {
        return new Standby.Member(
                message.getAddress(),
                switch (message.getRole()) {
                    case ROLE_VOTER -> Standby.Role.VOTER;
                    case ROLE_LEARNER -> Standby.Role.LEARNER;
                    case ROLE_LEAVING, ROLE_UNSPECIFIED, UNRECOGNIZED -> Standby.Role.LEAVING;
                },
                message.getFailure(),
                message.getClockDifferenceSeconds());
    }

    private static LastBackup backup(BackupDescription message) {
        return new LastBackup(
                message.hasTimeMillis() ? Instant.ofEpochMilli(message.getTimeMillis()) : null,
                message.getPlace(),
                message.getOverdue(),
                message.getFailure());
    }
}
