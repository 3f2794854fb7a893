package dev.anvil.catalogue.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.catalogue.redundancy.BlobCount;
import dev.anvil.catalogue.redundancy.BlobRedundancy;
import dev.anvil.catalogue.redundancy.BlobRedundancy.Condition;
import dev.anvil.catalogue.redundancy.BlobRedundancy.Group;
import dev.anvil.catalogue.redundancy.CensusStep;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.v1.AdvanceCensusResponse;
import dev.anvil.metadata.v1.CensusDrives;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.metadata.v1.SurvivedFailures;
import dev.anvil.model.DriveId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts the records of the census to and from protobuf. */
public final class CensusProtoConverter {
    private CensusProtoConverter() {}

    /** Equal topologies have equal messages. */
    public static CensusDrives message(DriveTopology topology) {
        CensusDrives.Builder message = CensusDrives.newBuilder().addAllLost(texts(topology.lost()));
        for (DriveTopology.Member drive : topology.readable()) {
            message.addReadableBuilder()
                    .setDriveId(drive.id().toString())
                    .setDisk(drive.disk())
                    .setNode(drive.node())
                    .setZone(drive.zone())
                    .setWritable(drive.writable());
        }
        return message.build();
    }

    public static SurvivedFailures message(Tolerance tolerance) {
        return SurvivedFailures.newBuilder()
                .setDisks(tolerance.disks())
                .setNodes(tolerance.nodes())
                .setZones(tolerance.zones())
                .build();
    }

    public static GetCensusResponse message(BlobRedundancy redundancy) {
        GetCensusResponse.Builder message = GetCensusResponse.newBuilder()
                .setSurvives(message(redundancy.survives()))
                .setCountedShare(redundancy.countedShare())
                .setRepairedBlobs(redundancy.repairedBlobs());
        redundancy.repairTimeLeft().ifPresent(time -> message.setRepairMillisLeft(time.toMillis()));
        for (Group group : redundancy.histogram()) {
            message.addHistogramBuilder()
                    .setSurvives(message(group.survives()))
                    .setCondition(message(group.condition()))
                    .setBlobs(group.count().blobs())
                    .setBytes(group.count().bytes());
        }
        return message.build();
    }

    public static AdvanceCensusResponse message(CensusStep step) {
        return AdvanceCensusResponse.newBuilder()
                .setMore(step.more())
                .setIdle(step.idle())
                .addAllLostDrives(texts(step.lostDrives()))
                .addAllNeededDrives(texts(step.neededDrives()))
                .setComplete(step.complete())
                .build();
    }

    private static CensusGroup.Condition message(Condition condition) {
        return switch (condition) {
            case COMPLETE -> CensusGroup.Condition.CONDITION_COMPLETE;
            case REPAIRING -> CensusGroup.Condition.CONDITION_REPAIRING;
            case DRIVE_ABSENT -> CensusGroup.Condition.CONDITION_DRIVE_ABSENT;
            case NO_TARGET -> CensusGroup.Condition.CONDITION_NO_TARGET;
            case UNREADABLE -> CensusGroup.Condition.CONDITION_UNREADABLE;
        };
    }

    public static DriveTopology topology(CensusDrives message) {
        return new DriveTopology(
                message.getReadableList().stream()
                        .map(drive -> new DriveTopology.Member(
                                DriveId.parse(drive.getDriveId()),
                                drive.getDisk(),
                                drive.getNode(),
                                drive.getZone(),
                                drive.getWritable()))
                        .toList(),
                drives(message.getLostList()));
    }

    public static DriveTopology topology(byte[] stored) {
        try {
            return topology(CensusDrives.parseFrom(stored));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a stored topology of drives is corrupt", e);
        }
    }

    public static byte[] bytes(DriveTopology topology) {
        return message(topology).toByteArray();
    }

    public static Tolerance tolerance(SurvivedFailures message) {
        return new Tolerance(message.getDisks(), message.getNodes(), message.getZones());
    }

    public static BlobRedundancy redundancy(GetCensusResponse message) {
        return new BlobRedundancy(
                tolerance(message.getSurvives()),
                message.getHistogramList().stream()
                        .map(group -> new Group(
                                tolerance(group.getSurvives()),
                                condition(group.getCondition()),
                                new BlobCount(group.getBlobs(), group.getBytes())))
                        .toList(),
                message.getCountedShare(),
                message.getRepairedBlobs(),
                message.hasRepairMillisLeft()
                        ? Optional.of(Duration.ofMillis(message.getRepairMillisLeft()))
                        : Optional.empty());
    }

    public static CensusStep step(AdvanceCensusResponse message) {
        return new CensusStep(
                message.getMore(),
                message.getIdle(),
                drives(message.getLostDrivesList()),
                drives(message.getNeededDrivesList()),
                message.getComplete());
    }

    /** A condition of a later release counts as degraded. */
    private static Condition condition(CensusGroup.Condition message) {
        return switch (message) {
            case CONDITION_COMPLETE -> Condition.COMPLETE;
            case CONDITION_REPAIRING, CONDITION_UNSPECIFIED, UNRECOGNIZED -> Condition.REPAIRING;
            case CONDITION_DRIVE_ABSENT -> Condition.DRIVE_ABSENT;
            case CONDITION_NO_TARGET -> Condition.NO_TARGET;
            case CONDITION_UNREADABLE -> Condition.UNREADABLE;
        };
    }

    private static List<String> texts(Set<DriveId> drives) {
        return drives.stream().map(DriveId::toString).sorted().toList();
    }

    private static Set<DriveId> drives(List<String> texts) {
        return texts.stream().map(DriveId::parse).collect(Collectors.toSet());
    }
}
