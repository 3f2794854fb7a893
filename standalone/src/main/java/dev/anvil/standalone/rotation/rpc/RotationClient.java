package dev.anvil.standalone.rotation.rpc;

import dev.anvil.rotation.v1.RefreshAdminKeyRequest;
import dev.anvil.rotation.v1.RotationServiceGrpc;
import dev.anvil.rotation.v1.SecretDescription;
import dev.anvil.rotation.v1.SecretRequest;
import dev.anvil.standalone.setting.SecretKind;
import io.grpc.Channel;
import java.time.Duration;
import java.util.function.Supplier;

/** Calls one node. */
public record RotationClient(Supplier<Channel> channel) implements SecretHolder {
    /** A change waits for the drives. */
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    @Override
    public Description describe(SecretKind kind) {
        SecretDescription found = stub().describeSecret(request(kind).build());
        return new Description(found.getNodeId(), found.getCurrent(), found.getRotating(), found.getStored());
    }

    @Override
    public void add(SecretKind kind, String from, String value) {
        var _ = stub().addSecret(request(kind).setFrom(from).setValue(value).build());
    }

    @Override
    public void use(SecretKind kind, String from, String to) {
        var _ = stub().useSecret(request(kind).setFrom(from).setTo(to).build());
    }

    @Override
    public void finish(SecretKind kind, String to) {
        var _ = stub().finishRotation(request(kind).setTo(to).build());
    }

    @Override
    public void refreshAdminKey() {
        var _ = stub().refreshAdminKey(RefreshAdminKeyRequest.getDefaultInstance());
    }

    private static SecretRequest.Builder request(SecretKind kind) {
        return SecretRequest.newBuilder().setKind(kind.name());
    }

    private RotationServiceGrpc.RotationServiceBlockingStub stub() {
        return RotationServiceGrpc.newBlockingStub(channel.get()).withDeadlineAfter(DEADLINE);
    }
}
