package dev.anvil.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.SpaceDescription;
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
import dev.anvil.status.DriveSpace;
import dev.anvil.status.NodeInfo;
import io.grpc.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstanceStatusTest {
    @Test
    void aDegradedStoreFailsOnlyTheCheck() {
        assertThat(instance().exitCode(false)).isZero();
        assertThat(instance().exitCode(true)).isEqualTo(3);
        assertThat(InstanceStatus.stopped("./anvil-data").exitCode(true)).isOne();
    }

    @Test
    void showsSpaceRedundancyAndTheFolderOfAFailedDrive() {
        assertThat(instance().text(false))
                .contains(
                        "1.0 KiB used, 3.0 MiB free, which is room for 1.0 MiB of objects above 257 KiB",
                        "or 512.0 KiB of objects up to 64 KiB")
                .contains("1.5 MiB of the free space cannot be used", "1.0 KiB history")
                .contains("4+2. Survives the loss of 1 more disk. 1 drive is missing.")
                .containsPattern("/data/drive-3 +first +down");
    }

    @Test
    void everyProblemFailsTheCheckButNoNoticeDoes() {
        assertThat(with(new Finding(Kind.DELETION_HALTED, Severity.WARN, "Halted", ""))
                        .exitCode(true))
                .isEqualTo(3);
        assertThat(with(new Finding(Kind.OBJECTS_DEGRADED, Severity.INFO, "Muted", ""))
                        .exitCode(true))
                .isZero();
    }

    @Test
    void aNodeWithoutTheAdminApiIsNotCalledUnresponsive() {
        assertThat(InstanceStatusReader.stateAfter(Status.UNIMPLEMENTED.asRuntimeException(), false))
                .contains("running", "ANVIL_ADMIN_API");
        assertThat(InstanceStatusReader.stateAfter(Status.UNAVAILABLE.asRuntimeException(), false))
                .isEqualTo("not responding");
    }

    @Test
    void omitsTheTasksThatFailWithoutAPrimary() {
        List<String> warnings = List.of("the background task a fails: alone", "the background task b fails: full");
        assertThat(InstanceStatusReader.withoutPrimary("alone", warnings))
                .containsExactly("the background task b fails: full");
    }

    @Test
    void beginsWithTheVerdictAndTheProblems() {
        assertThat(instance().text(false).lines())
                .startsWith(
                        "anvil in ./anvil-data is running, with 1 warning",
                        "WARNING  30 objects are being repaired. Wait.");
        assertThat(with(new Finding(Kind.NO_BACKUP, Severity.INFO, "No backup", ""))
                        .text(false)
                        .lines())
                .startsWith("anvil in ./anvil-data is healthy", "");
        assertThat(InstanceStatus.stopped("./anvil-data").text(false)).isEqualTo("anvil in ./anvil-data is stopped\n");
    }

    @Test
    void criticalProblemsStandOutFromWarnings() {
        assertThat(with(new Finding(Kind.DRIVE_FAILED, Severity.BAD, "A drive has failed", ""))
                        .text(false)
                        .lines())
                .startsWith(
                        "anvil in ./anvil-data is running, with 1 critical problem", "CRITICAL A drive has failed.");
        assertThat(with(new Finding(Kind.OBJECTS_UNREADABLE, Severity.BAD, "Too few shards", ""))
                        .text(false))
                .startsWith("anvil in ./anvil-data is running, but some objects cannot be read\n");
    }

    @Test
    void showsInternalsOnlyOnRequest() {
        assertThat(instance().text(true).replaceAll(" +", " "))
                .contains(
                        "upkeep metadata every 60.0 s",
                        "grpc-calls heap 1.0 KiB 9.0 MiB",
                        "coder ISA-L",
                        "gateway 127.0.0.1:50051 up");
        assertThat(instance().text(false)).doesNotContain("upkeep", "grpc-calls", "coder", "SERVICE");
    }

    @Test
    void showsTheRepairTheCatalogueAndTheWarnings() {
        assertThat(instance().text(false).replaceAll(" +", " "))
                .contains(
                        "degraded 30 objects with 2.0 KiB",
                        "repair 25 % of 40 objects, done in about 5 min",
                        "catalogue /data/postgres on first, 1.0 KiB used, 4.0 KiB free, 1 of 3 synchronous copies",
                        "copy /data/drive-1/catalogue: synchronous, lag 16 B",
                        "last backup none has finished yet",
                        "WARNING 30 objects are being repaired. Wait.");
    }

    private static RedundancyReport duringARepair() {
        Standby standby = new Standby("a", "/data/drive-1/catalogue", Standby.State.SYNCHRONOUS, 16L, true);
        return new RedundancyReport(
                State.DEGRADED,
                new RedundancyScheme(4, 2),
                1,
                0,
                0,
                "Survives the loss of 1 more disk",
                "1 drive is missing.",
                new StoredObjects(1, 0, 0, 30, 2_048, 0),
                new Repair(10, 30, 300),
                List.of(new CatalogueServer(
                        List.of("regional", "global"),
                        "first",
                        "/data/postgres",
                        1_024,
                        4_096L,
                        1,
                        3,
                        List.of(standby))),
                new LastBackup(null, "", false, "", false, true, false, "", "", false),
                List.of(new Finding(Kind.OBJECTS_DEGRADED, Severity.WARN, "30 objects are being repaired", "Wait.")));
    }

    private static InstanceStatus instance() {
        return with(duringARepair().findings().getFirst());
    }

    private static InstanceStatus with(Finding finding) {
        return new InstanceStatus(
                true,
                "ready",
                1,
                "./anvil-data",
                "127.0.0.1:50051",
                "127.0.0.1:9000",
                "http://127.0.0.1:20052",
                "local",
                "",
                List.of(new InstanceStatus.Service("gateway", "127.0.0.1:50051", "up")),
                List.of(new InstanceStatus.BackgroundTaskStatus("metadata", "upkeep", "every 60.0 s")),
                List.of(new InstanceStatus.Memory("grpc-calls", "heap", 1 << 10, 9 << 20)),
                List.of(),
                List.of(new InstanceStatus.Drive(
                        "/data/drive-3", "first", "id", NodeInfo.State.DOWN, "Input/output error", 0, 0, 0)),
                new DriveSpace(1 << 10, 3 << 20, 4 << 20),
                SpaceDescription.newBuilder()
                        .setRoomBytes(1 << 20)
                        .setRoomForSmallBytes(1 << 19)
                        .setUnusableBytes(3 << 19)
                        .setHistoryBytes(1 << 10)
                        .build(),
                duringARepair(),
                "ISA-L",
                null,
                List.of(finding),
                List.of());
    }
}
