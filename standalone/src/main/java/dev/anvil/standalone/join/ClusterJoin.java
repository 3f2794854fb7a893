package dev.anvil.standalone.join;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.MetadataRoleCheck;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.https.ServedCertificate;
import dev.anvil.standalone.join.InvitationKey.Sender;
import dev.anvil.standalone.join.PortProbe.UdpResult;
import dev.anvil.standalone.join.rpc.JoinClient;
import dev.anvil.standalone.setting.HttpsSettings;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The steps before this machine starts as a node of the cluster that has invited it. */
public final class ClusterJoin {
    private static final int GREETING_BYTES = 16;

    private final JoinToken token;
    private final UpSettings settings;

    /** @param settings with free ports */
    public ClusterJoin(JoinToken token, UpSettings settings) {
        this.token = token;
        this.settings = settings;
    }

    /** Fails if a port of the inviting node cannot be used from this machine. */
    public void requireReachableNode() {
        List<String> blocked = new ArrayList<>();
        for (int port : new int[] {token.apiPort(), token.s3Port()}) {
            if (!PortProbe.acceptsTcp(token.host(), port)) {
                blocked.add(port + "/tcp");
            }
        }
        switch (PortProbe.probeQuic(token.host(), token.clusterPort())) {
            case UdpResult.Answered _ -> {}
            case UdpResult.NoAnswer _ -> blocked.add(token.clusterPort() + "/udp");
            case UdpResult.AnsweredFrom(String other) ->
                throw new CommandFailure(token.host() + " answers at port " + token.clusterPort()
                        + "/udp from its other address " + other + ", and nodes ignore such answers. Restart that node"
                        + " with `anvil up --network " + other + "` (or ANVIL_NETWORK=" + other
                        + "), and create a new invitation");
        }
        if (!blocked.isEmpty()) {
            throw new CommandFailure("this machine does not reach " + token.host() + " at " + String.join(", ", blocked)
                    + ": check that anvil runs there, and open these ports in its firewall for this machine");
        }
    }

    /** Returns the variables of the cluster. Fails if the inviting node does not reach a port of this machine. */
    public Map<String, String> requestSettings() throws IOException {
        byte[] greeting = new byte[GREETING_BYTES];
        new SecureRandom().nextBytes(greeting);
        InvitationKey key = InvitationKey.of(token.code());
        byte[] request = key.encrypt(
                Sender.NEW_NODE, JoiningNodeAddresses.of(settings, greeting).toMessage());
        try (PortProbeListener _ = PortProbeListener.listen(
                List.of(socket(settings.api()), socket(settings.s3())),
                socket(new HostPort(
                        settings.cluster().listen().host(),
                        settings.cluster().listen().port())),
                greeting)) {
            Map<String, String> answer = key.decrypt(
                            Sender.INVITING_NODE,
                            JoinClient.join(new HostPort(token.host(), token.apiPort()), key.id(), request))
                    .orElseThrow(() -> new CommandFailure("the answer of " + token.host()
                            + " does not belong to this invitation: it was changed on the" + " way"))
                    .values();
            String unreachable = answer.get(JoinRequestHandler.UNREACHABLE);
            if (unreachable != null) {
                String address = settings.network().orElseThrow().host();
                throw new CommandFailure(token.host() + " does not reach this machine at " + address + ", port "
                        + unreachable + ": open these ports in the firewall of this machine, or give the right address"
                        + " with --network. The invitation is still valid");
            }
            return answer;
        }
    }

    private static InetSocketAddress socket(HostPort address) {
        return new InetSocketAddress(address.host(), address.port());
    }

    /**
     * Stores the settings of the cluster, so that {@code anvil up} starts the node. Returns a message that says how the
     * node reaches the databases.
     */
    public String write(Map<String, String> cluster) throws IOException {
        Map<String, String> secrets = new HashMap<>(cluster);
        secrets.keySet().retainAll(JoinVariables.SECRETS);
        Map<String, String> others = new HashMap<>(cluster);
        others.keySet().removeAll(JoinVariables.SECRETS);
        others.keySet().removeAll(DatabaseUrls.NONE.variables().keySet());
        others.put(RememberedOptions.NETWORK, settings.network().orElseThrow().host());
        Files.createDirectories(settings.folder().root());
        adoptHttps(others);
        Optional<DatabaseUrls> databases = DatabaseUrls.of(cluster);
        boolean sharesIncluded = cluster.containsKey(RememberedOptions.CATALOGUE)
                && settings.roles().runs(ServiceRole.METADATA);
        Optional<String> obstacle = sharesIncluded ? Optional.empty() : obstacleToMetadataRole(databases);
        // The options of this command.
        others.putAll(settings.remembered().values());
        others.put(
                RememberedOptions.ROLES,
                settings.roles().running().stream()
                        .filter(role -> role != ServiceRole.METADATA || obstacle.isEmpty())
                        .sorted()
                        .map(ServiceRole::toString)
                        .collect(Collectors.joining(",")));
        if (obstacle.isEmpty() && !sharesIncluded) {
            new EnvFile(databases.orElseThrow().variables())
                    .write(settings.folder().databases());
        }
        new EnvFile(secrets).write(settings.folder().secrets());
        new RememberedOptions(others).write(settings.folder());
        return obstacle.map(reason -> "This node uses the database through "
                        + cluster.get(JoinVariables.METADATA_ADDRESSES)
                        + " and any other node with the role metadata. The reason: " + reason + ".")
                .orElse(
                        sharesIncluded
                                ? "This node uses the included PostgreSQL of the cluster."
                                : "This node connects to PostgreSQL itself.");
    }

    /** Stores the certificate of the cluster, unless this node has its own, and removes it from the variables. */
    private void adoptHttps(Map<String, String> variables) throws IOException {
        String certificate = variables.remove(JoinVariables.CERTIFICATE);
        if (certificate == null || !settings.roles().runs(ServiceRole.GATEWAY)) {
            return;
        }
        if (settings.https().isEnabled() && settings.https().acme().isEmpty()) {
            variables.remove(HttpsSettings.DOMAIN);
        } else if (!certificate.isEmpty()) {
            ServedCertificate.in(settings.folder()).replaceWithEncoded(certificate);
        }
    }

    /** Returns whether the inviting node serves HTTPS from files, and this one has no certificate. */
    public boolean lacksCertificate(Map<String, String> cluster) {
        return "".equals(cluster.get(JoinVariables.CERTIFICATE))
                && settings.roles().runs(ServiceRole.GATEWAY)
                && !settings.https().isEnabled();
    }

    private Optional<String> obstacleToMetadataRole(Optional<DatabaseUrls> databases) {
        if (!settings.roles().runs(ServiceRole.METADATA)) {
            return Optional.of("its roles do not include metadata");
        }
        return databases.isEmpty()
                ? Optional.of(
                        "the inviting node has no URL of PostgreSQL that other machines can use; see \"Moving the databases\" in docs/operations/scaling.md")
                : MetadataRoleCheck.obstacle(databases.get());
    }
}
