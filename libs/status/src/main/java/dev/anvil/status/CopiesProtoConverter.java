package dev.anvil.status;

import dev.anvil.admin.v1.BackupDescription;
import dev.anvil.admin.v1.CopiesDescription;
import dev.anvil.admin.v1.MemberDescription;
import dev.anvil.admin.v1.ServerDescription;
import dev.anvil.admin.v1.StandbyDescription;
import dev.anvil.model.redundancy.CatalogueCopies;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.CatalogueServer.Standby;
import dev.anvil.model.redundancy.LastBackup;
import java.time.Instant;
import java.util.Optional;

/** Converts the description of the catalogue's servers and its last backup to protobuf and back. */
public final class CopiesProtoConverter {
    private CopiesProtoConverter() {}

    public static CopiesDescription message(CatalogueCopies copies) {
        return CopiesDescription.newBuilder()
                .addAllServers(copies.servers().stream()
                        .map(CopiesProtoConverter::message)
                        .toList())
                .setLastBackup(message(copies.backup()))
                .build();
    }

    private static ServerDescription message(CatalogueServer server) {
        ServerDescription.Builder message = ServerDescription.newBuilder()
                .addAllDatabases(server.databases())
                .setHost(server.host())
                .setAddress(server.address())
                .setFolder(server.folder())
                .setSizeBytes(server.sizeBytes())
                .setPrimaryProblem(server.primaryProblem())
                .setQuorum(server.quorum())
                .setWantedStandbys(server.wantedStandbys());
        Optional.ofNullable(server.freeBytes()).ifPresent(message::setFreeBytes);
        server.standbys().forEach(standby -> message.addStandbys(message(standby)));
        return message.build();
    }

    private static StandbyDescription message(Standby standby) {
        StandbyDescription.Builder message = StandbyDescription.newBuilder()
                .setName(standby.name())
                .setFolder(standby.folder())
                .setState(
                        switch (standby.state()) {
                            case SYNCHRONOUS -> StandbyDescription.State.STATE_SYNCHRONOUS;
                            case CONNECTED -> StandbyDescription.State.STATE_CONNECTED;
                            case ASYNCHRONOUS -> StandbyDescription.State.STATE_ASYNCHRONOUS;
                            case BEHIND -> StandbyDescription.State.STATE_BEHIND;
                            case FAILED -> StandbyDescription.State.STATE_FAILED;
                        })
                .setSameMachine(standby.sameMachine())
                .setProgress(standby.progress());
        Optional.ofNullable(standby.lagBytes()).ifPresent(message::setLagBytes);
        Optional.ofNullable(standby.member()).ifPresent(member -> message.setMember(message(member)));
        return message.build();
    }

    private static MemberDescription message(Standby.Member member) {
        return MemberDescription.newBuilder()
                .setAddress(member.address())
                .setRole(
                        switch (member.role()) {
                            case VOTER -> MemberDescription.Role.ROLE_VOTER;
                            case LEARNER -> MemberDescription.Role.ROLE_LEARNER;
                            case LEAVING -> MemberDescription.Role.ROLE_LEAVING;
                        })
                .setFailure(member.failure())
                .setClockDifferenceSeconds(member.clockDifferenceSeconds())
                .build();
    }

    private static BackupDescription message(LastBackup backup) {
        BackupDescription.Builder message = BackupDescription.newBuilder()
                .setPlace(backup.place())
                .setAllIncomplete(backup.allIncomplete())
                .setScheduled(backup.scheduled())
                .setHasContents(backup.hasContents())
                .setWarning(backup.warning())
                .setReadFailure(backup.readFailure())
                .setDrill(backup.drill())
                .setOverdue(backup.overdue())
                .setFailure(backup.failure());
        Optional.ofNullable(backup.time()).map(Instant::toEpochMilli).ifPresent(message::setTimeMillis);
        return message.build();
    }

    public static CatalogueCopies copies(CopiesDescription message) {
        return new CatalogueCopies(
                message.getServersList().stream()
                        .map(CopiesProtoConverter::server)
                        .toList(),
                backup(message.getLastBackup()));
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
                        .map(CopiesProtoConverter::standby)
                        .toList(),
                message.getPrimaryProblem());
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
                message.hasMember() ? member(message.getMember()) : null,
                message.getProgress());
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
                message.getFailure(),
                message.getAllIncomplete(),
                message.getScheduled(),
                message.getHasContents(),
                message.getWarning(),
                message.getReadFailure(),
                message.getDrill());
    }
}
