package dev.anvil.standalone.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.standalone.setting.RememberedOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinedNodeRolesTest {
    private static final String FIRST = "192.0.2.1:50051";
    private static final String ROLES = "gateway,storage,membership,worker";
    private static final Map<String, String> REFUSED = Map.of("METADATA_ADDRS", FIRST, "ANVIL_ROLES", ROLES);

    private final RememberedOptions leftOut = withCatalogue(ROLES);
    private final RememberedOptions withRole = withCatalogue(ROLES + ",metadata");

    @TempDir
    private Path root;

    @Test
    void aNodeWhoseOperatorHasLeftOutTheRoleStaysAsItIs() throws Exception {
        assertThat(update(leftOut, true)).isEqualTo(leftOut);
    }

    @Test
    void aNodeHasTheRoleOnlyIfTheClusterAdmitsIt() throws Exception {
        assertThat(update(new RememberedOptions(REFUSED), true)).isEqualTo(withRole);
        assertThat(update(withRole, false).values()).containsAllEntriesOf(REFUSED);
    }

    private RememberedOptions update(RememberedOptions before, boolean admitted) throws Exception {
        DataFolder folder = new DataFolder(root);
        before.write(folder);
        new JoinedNodeRoles(folder, _ -> Optional.of(admitted), _ -> {}).update();
        return RememberedOptions.read(folder);
    }

    private static RememberedOptions withCatalogue(String roles) {
        return new RememberedOptions(
                Map.of("METADATA_ADDRS", FIRST, "ANVIL_ROLES", roles, RememberedOptions.CATALOGUE, FIRST));
    }
}
