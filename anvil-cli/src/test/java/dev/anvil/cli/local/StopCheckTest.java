package dev.anvil.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.Role;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.NodeInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

class StopCheckTest {
    private String catalogueFolder = "/postgres";
    private int survivedNodes = 1;
    private int writableNodes = 3;
    private boolean starting;
    private List<String> roles = NodeInfo.ROLES;
    private Finding.Kind problem = Finding.Kind.BACKUP_FAILED;

    @Test
    void unrelatedProblemsDoNotMatter() {
        assertThat(check().text()).isEqualTo("This node can stop now.");
    }

    @Test
    void onlyTheIncludedCatalogueMustSurviveANode() {
        survivedNodes = 0;
        assertThat(check().text()).startsWith("Do not stop").endsWith("The weakest part.");

        catalogueFolder = "";
        assertThat(check().canStop()).isTrue();
    }

    @Test
    void allLinksAreNeeded() {
        problem = Finding.Kind.LINKS_MISSING;

        assertThat(check().canStop()).isFalse();
    }

    @Test
    void twoOtherNodesMustTakeShards() {
        writableNodes = 2;

        assertThat(check().text()).contains("uploads need both");
    }

    @Test
    void aNodeThatHasJustStartedHoldsBackOnlyNodesWithData() {
        starting = true;
        catalogueFolder = "";
        assertThat(check().text()).contains("has just started");

        roles = List.of("gateway");
        assertThat(check().canStop()).isTrue();
    }

    @Test
    void aNodeThatIsNotReadyPromisesNothing() {
        assertThat(StopCheck.of(InstanceStatus.stopped("data"), "").canStop()).isFalse();
    }

    private StopCheck check() {
        ClusterView.Builder view = ClusterView.newBuilder();
        for (int i = 0; i < 3; i++) {
            for (Role role : List.of(Role.ROLE_GATEWAY, Role.ROLE_METADATA, Role.ROLE_MEMBERSHIP, Role.ROLE_STORAGE)) {
                Node.Builder service = view.addNodesBuilder()
                        .setNodeId(role.name() + i)
                        .setProcessNodeId("node" + i)
                        .setRole(role)
                        .setStarting(starting && i == 0)
                        .setState(NodeState.NODE_STATE_UP);
                if (role == Role.ROLE_STORAGE) {
                    service.addDrivesBuilder()
                            .setDriveId("drive" + i)
                            .setReadable(true)
                            .setWritable(i < writableNodes);
                }
            }
        }
        return StopCheck.of(
                new RedundancyReport(
                        RedundancyReport.State.COMPLETE,
                        null,
                        1,
                        survivedNodes,
                        0,
                        "",
                        "The weakest part.",
                        new RedundancyReport.StoredObjects(4, 1, 0, 0, 0, 0),
                        new RedundancyReport.Repair(0, 0, 0),
                        List.of(new CatalogueServer(List.of(), "node0", catalogueFolder, 0, null, 1, 2, List.of())),
                        LastBackup.NONE,
                        List.of(new Finding(problem, Finding.Severity.WARN, "A problem", ""))),
                NodeInfo.all(view.build()),
                StopCheck.THIS_NODE,
                roles);
    }
}
