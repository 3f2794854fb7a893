package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.anvil.metadata.v1.AuditLogGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.ObjectCatalogueGrpc;
import dev.anvil.metadata.v1.RegionCatalogueGrpc;
import dev.anvil.metadata.v1.ScanCatalogueGrpc;
import dev.anvil.metadata.v1.TaskQueueGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.UploadCatalogueGrpc;
import dev.anvil.metadata.v1.UsageCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Any request is served or refused. INTERNAL would mean a bug in the service. */
@RunsIn(Level.CI)
class MalformedRequestsIT {
    private static final int REQUESTS = 25;
    private static final int MOST_NESTED = 4;

    /** This call would halt the sweep of the service that other tests use. */
    private static final String HALTS = "NoteSeenEpoch";

    static ServiceDescriptor[] services() {
        return new ServiceDescriptor[] {
            UserCatalogueGrpc.getServiceDescriptor(),
            AuditLogGrpc.getServiceDescriptor(),
            BlobCatalogueGrpc.getServiceDescriptor(),
            BucketCatalogueGrpc.getServiceDescriptor(),
            CensusCatalogueGrpc.getServiceDescriptor(),
            ObjectCatalogueGrpc.getServiceDescriptor(),
            RegionCatalogueGrpc.getServiceDescriptor(),
            ScanCatalogueGrpc.getServiceDescriptor(),
            TaskQueueGrpc.getServiceDescriptor(),
            TenantCatalogueGrpc.getServiceDescriptor(),
            UploadCatalogueGrpc.getServiceDescriptor(),
            UsageCatalogueGrpc.getServiceDescriptor()
        };
    }

    @ParameterizedTest
    @MethodSource("services")
    void noRequestIsAnInternalError(ServiceDescriptor service) {
        for (MethodDescriptor<?, ?> method : service.getMethods()) {
            if (!HALTS.equals(method.getBareMethodName())) {
                for (int seed = 0; seed < REQUESTS; seed++) {
                    send(method, seed);
                }
            }
        }
    }

    private static <Q, A> void send(MethodDescriptor<Q, A> method, int seed) {
        Q prototype = ((PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
        @SuppressWarnings("unchecked")
        Q request = (Q) random((Message) prototype, new Random(seed), 0);
        try {
            A answer = ClientCalls.blockingUnaryCall(
                    RunningService.shared().channel(), method, CallOptions.DEFAULT, request);
            assertThat(answer).isNotNull();
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode())
                    .as("%s with seed %d: %s%n%s", method.getFullMethodName(), seed, e.getStatus(), request)
                    .isNotIn(Status.Code.INTERNAL, Status.Code.UNKNOWN);
        }
    }

    private static Message random(Message prototype, Random random, int depth) {
        Message.Builder message = prototype.newBuilderForType();
        for (FieldDescriptor field : prototype.getDescriptorForType().getFields()) {
            if (random.nextInt(4) == 0 || field.isMapField()) {
                continue;
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && depth == MOST_NESTED) {
                continue;
            }
            if (field.isRepeated()) {
                message.addRepeatedField(field, value(message, field, random, depth));
            } else {
                message.setField(field, value(message, field, random, depth));
            }
        }
        return message.build();
    }

    private static Object value(Message.Builder message, FieldDescriptor field, Random random, int depth) {
        return switch (field.getJavaType()) {
            case INT -> pick(random, 0, 1, -1, 17, Integer.MAX_VALUE);
            case LONG -> pick(random, 0L, 1L, -1L, 1L << 40, Long.MAX_VALUE);
            case FLOAT -> Float.NaN;
            case DOUBLE -> Double.NaN;
            case BOOLEAN -> random.nextBoolean();
            case STRING ->
                pick(
                        random,
                        "",
                        "a-name",
                        "null",
                        "a zero \0",
                        "\ud83e\udea3/../%",
                        "0".repeat(32),
                        new UUID(random.nextLong(), random.nextLong()).toString(),
                        "x".repeat(5_000));
            case BYTE_STRING ->
                pick(random, ByteString.EMPTY, ByteString.copyFromUtf8("abc"), ByteString.copyFrom(new byte[16]));
            case ENUM -> pick(random, field.getEnumType().getValues().toArray());
            case MESSAGE -> random(message.newBuilderForField(field).buildPartial(), random, depth + 1);
        };
    }

    private static Object pick(Random random, Object... values) {
        return values[random.nextInt(values.length)];
    }
}
