package dev.anvil.catalogue.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.v1.CensusDrives;
import dev.anvil.metadata.v1.SurvivedFailures;
import dev.anvil.model.DriveId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts the topology and the tolerance, with which the census computes, to and from protobuf. */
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

    public static List<String> texts(Set<DriveId> drives) {
        return drives.stream().map(DriveId::toString).sorted().toList();
    }

    public static Set<DriveId> drives(List<String> texts) {
        return texts.stream().map(DriveId::parse).collect(Collectors.toSet());
    }
}
