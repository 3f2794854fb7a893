package dev.anvil.standalone.backup;

import dev.anvil.blob.BlobIo;
import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.BlobReader;
import dev.anvil.blob.BufferPool;
import dev.anvil.blob.TooFewShardsException;
import dev.anvil.blob.peer.GrpcDrivesClient;
import dev.anvil.blob.peer.ShardSockets;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.ServiceAddresses;
import dev.anvil.erasure.CodingKernelType;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.metadata.blob.BlobLayoutParser;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DriveId;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.Urgency;
import dev.anvil.postgres.backup.DriveContents;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.membership.peer.MembershipProtoConverter;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.peer.MembershipClient;
import dev.anvil.standalone.setting.QuicMultiaddr;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads blobs from the storage nodes as a worker does, without being a member of the cluster. */
final class ClusterDrives implements DriveContents {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDrives.class);

    private static final Duration MAX_VIEW_AGE = Duration.ofSeconds(2);
    private static final long BUFFER_BYTES = 16 << 20;

    private final MembershipClient membership;
    private final ShardSockets sockets;
    private final GrpcDrivesClient drives;
    private final BlobReader reader;
    private final AtomicLong nextRefresh = new AtomicLong(System.nanoTime());
    private volatile ClusterView view;

    /** @param toMembership is closed with this object */
    ClusterDrives(ManagedChannel toMembership, ServiceChannelFactory toDrives) {
        this.membership = new MembershipClient(toMembership);
        try {
            this.view = MembershipProtoConverter.view(membership.get());
        } catch (StatusRuntimeException e) {
            membership.close();
            throw new CommandFailure(
                    "the objects cannot be read, because the membership service does not answer: "
                            + FailureMessage.of(e),
                    e);
        }
        this.sockets = new ShardSockets(
                toDrives, MemoryBudget.ofThisProcess().open("backup-sockets", MemoryArea.DIRECT, BUFFER_BYTES), true);
        BufferPool buffers = new BufferPool(BUFFER_BYTES, sockets.buffers());
        this.drives = new GrpcDrivesClient(
                toDrives, this::addressOf, BlobIoSettings.DEFAULT, buffers, sockets, Optional::empty);
        this.reader = new BlobIo(
                        drives,
                        ErasureCoding.choose(CodingKernelType.AUTO),
                        BlobIoSettings.DEFAULT,
                        buffers,
                        InstantSource.system())
                .at(Urgency.BACKGROUND)
                .reader();
    }

    /** Connects from another process, with the addresses of a running node or those of separate services. */
    static ClusterDrives connect(DataFolder folder, Map<String, String> variables) throws IOException {
        Optional<String> own = ownMembership(folder);
        String others = variables.getOrDefault(KnownSetting.MEMBERSHIP_ADDRS.name(), "");
        if (own.isEmpty()
                && (others.isBlank() || (InstanceLock.holder(folder).isEmpty() && Files.exists(folder.secrets())))) {
            throw new CommandFailure(
                    "the objects can be read only while the store runs: start it, or give --catalogue-only."
                            + " For separate services, set MEMBERSHIP_ADDRS and " + InstanceVariables.CLUSTER_SECRET);
        }
        if (variables.getOrDefault(InstanceVariables.CLUSTER_SECRET, "").isBlank()) {
            throw new CommandFailure("the objects cannot be read without " + InstanceVariables.CLUSTER_SECRET
                    + ": set it, or give --catalogue-only");
        }
        // Without the operator's certificates, this one has no TLS.
        ServiceChannelFactory local = new ServiceChannelFactory(
                new ServiceCredential(
                        ClusterSecret.following(new LiveSecret(SecretState.in(variables, SecretKind.CLUSTER_SECRET)
                                .values())),
                        InstantSource.system()),
                new InProcessServers(),
                ClusterTls.of(variables));
        ServiceChannelFactory toOthers = usesTls(variables, own.isPresent()) ? NodeNetwork.clientOf(variables) : local;
        return new ClusterDrives(
                own.map(address -> local.open(HostPort.parse("membership", address)))
                        .orElseGet(() ->
                                toOthers.open(HostPort.parseRequiredList("MEMBERSHIP_ADDRS", "membership", others))),
                toOthers);
    }

    private static Optional<String> ownMembership(DataFolder folder) throws IOException {
        return InstanceLock.holder(folder).isPresent() && Files.exists(folder.services())
                ? Optional.ofNullable(ServiceAddresses.of(EnvFile.read(folder.services()))
                        .addresses()
                        .get("membership"))
                : Optional.empty();
    }

    /** A node decides this as {@code UpSettings.usesClusterTls} does. Separate services use TLS by default. */
    private static boolean usesTls(Map<String, String> variables, boolean isNode) {
        String setting = variables.getOrDefault(KnownSetting.ANVIL_CLUSTER_TLS.name(), "");
        if (variables.containsKey(InstanceVariables.NETWORK) || !setting.isBlank()) {
            return variables.containsKey(InstanceVariables.NETWORK) || Boolean.parseBoolean(setting);
        }
        return !isNode
                || !HostPort.isLoopback(QuicMultiaddr.parse(
                                InstanceVariables.CLUSTER, variables.getOrDefault(InstanceVariables.CLUSTER, ""))
                        .host());
    }

    private Optional<HostPort> addressOf(DriveId drive) {
        return view.nodeOf(drive).filter(node -> node.state().mayAnswer()).map(NodeView::address);
    }

    @Override
    public boolean read(byte[] layout, ByteRange range, WritableByteChannel out) throws IOException {
        refreshView();
        BlobLayout blob = BlobLayoutParser.parseBlob(layout);
        try {
            // A drive remembers the corrupt units that it finds, and the workers ask it for them.
            reader.read(blob, range, out::write, _ -> {});
            return true;
        } catch (TooFewShardsException e) {
            LOG.debug("A backup cannot read a blob: {}", e.getMessage());
            return false;
        }
    }

    private void refreshView() {
        long due = nextRefresh.get();
        long now = System.nanoTime();
        if (now - due > 0 && nextRefresh.compareAndSet(due, now + MAX_VIEW_AGE.toNanos())) {
            try {
                view = MembershipProtoConverter.view(membership.get());
            } catch (StatusRuntimeException e) {
                LOG.debug("A backup continues with the last view of the cluster: {}", FailureMessage.of(e));
            }
        }
    }

    @Override
    public void close() {
        drives.close();
        sockets.close();
        membership.close();
    }
}
