// SPDX-License-Identifier: Apache-2.0
package dev.anvil.standalone.member;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.member.rpc.CatalogueMovedException;
import dev.anvil.standalone.member.rpc.Enrolment;
import dev.anvil.standalone.member.rpc.FailoverClient;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.SettingsFile;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides before a start whether a joined node runs a metadata service. It does if the cluster shares its included
 * PostgreSQL, and that has connections left. A node that was not admitted asks again at its next start.
 *
 * <p>A node whose operator has left out the role has seeds, but not the role. It stays as it is.
 */
public record JoinedNodeRoles(
        DataFolder folder, String address, Supplier<ServiceChannelFactory> channels, Consumer<String> progress) {
    /** The nodes of a cluster may start at the same time. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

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
                || new MemberFolder(folder).read().isPresent()) {
            return;
        }
        String seeds = hasSeeds ? options.values().getOrDefault(RememberedOptions.CATALOGUE, "") : others;
        Optional<Enrolment> answer = ask(HostPort.parseList(RememberedOptions.METADATA, seeds));
        if (answer.isEmpty()) {
            return;
        }
        boolean admitted = answer.get().admitted();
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

    /** Returns empty if the roles stay as they are for this start. */
    private Optional<Enrolment> ask(List<HostPort> others) throws InterruptedException {
        long began = System.nanoTime();
        try (FailoverClient failoverClient = new FailoverClient(channels.get())) {
            for (int attempt = 0; System.nanoTime() - began < MAX_WAIT.toNanos(); attempt++) {
                HostPort other = others.get(attempt % others.size());
                try {
                    return Optional.of(failoverClient.enrol(other.toString(), address));
                } catch (CatalogueMovedException _) {
                    return Optional.empty();
                } catch (StatusRuntimeException e) {
                    if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                        progress.accept("The node at " + other + " does not share its catalogue.");
                        return Optional.empty();
                    }
                    Thread.sleep(RETRY_INTERVAL);
                }
            }
        }
        progress.accept("No node answers at " + others + ", so this one keeps its roles until its next start.");
        return Optional.empty();
    }
}
