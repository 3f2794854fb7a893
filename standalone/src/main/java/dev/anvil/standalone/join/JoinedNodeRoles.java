package dev.anvil.standalone.join;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.postgres.member.MetadataNodes;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides before a start whether a joined node runs a metadata service. It does if the cluster shares its included
 * PostgreSQL, and that has connections left. A node that was not admitted asks again at its next start.
 *
 * <p>A node whose operator has left out the role has seeds, but not the role. It stays as it is.
 */
public record JoinedNodeRoles(DataFolder folder, Cluster cluster, Consumer<String> progress) {
    /** The other nodes. */
    public interface Cluster {
        /** Returns empty if the roles stay as they are for this start. */
        Optional<Boolean> admits(List<HostPort> seeds) throws InterruptedException;
    }

    /** Changes {@code settings.env}, which options and variables still override. */
    public void update() throws IOException, InterruptedException {
        RememberedOptions options = RememberedOptions.read(folder);
        String others = options.values().getOrDefault(RememberedOptions.METADATA, "");
        List<String> roles = new ArrayList<>(List.of(
                options.values().getOrDefault(RememberedOptions.ROLES, "").split(",", -1)));
        boolean hasRole = roles.remove(ServiceRole.METADATA.toString());
        boolean hasSeeds =
                !options.values().getOrDefault(RememberedOptions.CATALOGUE, "").isBlank();
        boolean wantsRole = hasRole ? hasSeeds : !hasSeeds && roles.size() == ServiceRole.values().length - 1;
        if (others.isBlank()
                || !wantsRole
                || Files.exists(folder.databases())
                || new LocalCatalogue(folder).roster().isPresent()) {
            return;
        }
        String seeds = hasSeeds ? options.values().getOrDefault(RememberedOptions.CATALOGUE, "") : others;
        Optional<Boolean> answer = cluster.admits(HostPort.parseList(RememberedOptions.METADATA, seeds));
        if (answer.isEmpty()) {
            return;
        }
        boolean admitted = answer.get();
        if (admitted) {
            roles.add(ServiceRole.METADATA.toString());
        } else {
            progress.accept("This node uses the metadata services of others, because the included PostgreSQL has"
                    + " connections for " + MetadataNodes.MAX + " only.");
        }
        if (admitted != hasRole) {
            SettingsFile.update(
                    folder,
                    file -> file.with(RememberedOptions.ROLES, String.join(",", roles))
                            .with(RememberedOptions.CATALOGUE, admitted ? seeds : ""));
        }
    }
}
