package dev.anvil.standalone.service;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.postgres.member.MetadataNodes;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SettingsFile;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Lets a joined node without the role metadata use every node that has it, and not only the one that invited it. */
final class RemoteMetadataServices {
    /** Stands for the current addresses in the variables of the services. It is never looked up. */
    static final HostPort ALIAS = new HostPort("other-nodes", 1);

    private RemoteMetadataServices() {}

    /** Returns false if a variable names the services. */
    static boolean areFollowedBy(UpSettings settings) {
        String remembered = settings.remembered().values().getOrDefault(RememberedOptions.METADATA, "");
        return !remembered.isBlank()
                && settings.roles().metadata().equals(HostPort.parseList(RememberedOptions.METADATA, remembered));
    }

    static List<HostPort> current(UpSettings settings, ClusterView view) {
        List<HostPort> running = MetadataNodes.in(view);
        return running.isEmpty() ? settings.roles().metadata() : running;
    }

    /** The next start begins with these addresses. */
    static void remember(DataFolder folder, ClusterView view) {
        List<String> running = MetadataNodes.in(view).stream()
                .limit(MetadataNodes.MAX)
                .map(HostPort::toString)
                .toList();
        try {
            if (!running.isEmpty()) {
                SettingsFile.update(folder, file -> file.with(RememberedOptions.METADATA, String.join(",", running)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
