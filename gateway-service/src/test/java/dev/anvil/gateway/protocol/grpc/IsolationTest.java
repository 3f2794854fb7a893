package dev.anvil.gateway.protocol.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.AdminRole;
import dev.anvil.model.BucketName;
import dev.anvil.model.ShortPolicy;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Calls every method of the public API with the credentials of another tenant, whose user has all permissions in its
 * own tenant. The methods are taken from the contract, so new ones are tested automatically.
 */
final class IsolationTest {
    private static final String BUCKET = "secrets-of-acme";
    private static final List<ServiceDescriptor> SERVICES = List.of(
            AuthServiceGrpc.getServiceDescriptor(),
            BucketServiceGrpc.getServiceDescriptor(),
            ObjectServiceGrpc.getServiceDescriptor());

    /** Methods that do not name the bucket of another tenant. */
    private static final Set<String> ABOUT_THE_CALLER =
            Set.of("ListBuckets", "CreateBucket", "ListAllowedActions", "ListAllowedFolders", "GetIdentity");

    private static final Set<Status.Code> REFUSALS = Set.of(Status.Code.PERMISSION_DENIED, Status.Code.NOT_FOUND);

    private final MemoryApi api = new MemoryApi();

    IsolationTest() {
        Caller.User owner = MemoryGateway.user("acme", new ShortPolicy("*", "*"));
        api.gateway.buckets.create(
                new NewBucket(new BucketName(BUCKET), owner.tenant().id(), MemoryGateway.REGION, Map.of()), "acme");
        api.credentials.put(
                "OTHER", MemoryGateway.credential("other-tenant", "OTHER", AdminRole.NONE, new ShortPolicy("*", "*")));
    }

    @AfterEach
    void stop() {
        api.close();
    }

    @TestFactory
    Stream<DynamicTest> callsForAResourceOfAnotherTenantAreRefused() {
        return methods()
                .filter(method -> !ABOUT_THE_CALLER.contains(method.getBareMethodName()))
                .map(method -> DynamicTest.dynamicTest(method.getFullMethodName(), () -> {
                    Outcome outcome = call(method, Optional.of(api.tokenOf("OTHER", List.of())));
                    assertThat(outcome.status().getCode())
                            .as(outcome.status().toString())
                            .isIn(REFUSALS);
                    assertThat(outcome.messages()).isEmpty();
                }));
    }

    @TestFactory
    Stream<DynamicTest> callsWithoutATokenAreRefused() {
        return methods()
                .map(method -> DynamicTest.dynamicTest(
                        method.getFullMethodName(),
                        () -> assertThat(call(method, Optional.empty()).status().getCode())
                                .isEqualTo(Status.Code.UNAUTHENTICATED)));
    }

    @TestFactory
    Stream<DynamicTest> methodsAboutTheCallerRevealNothingOfOtherTenants() {
        return methods()
                .filter(method -> ABOUT_THE_CALLER.contains(method.getBareMethodName()))
                .map(method -> DynamicTest.dynamicTest(method.getFullMethodName(), () -> {
                    Outcome outcome = call(method, Optional.of(api.tokenOf("OTHER", List.of())));
                    assertThat(outcome.messages().toString()).doesNotContain(BUCKET);
                    assertThat(api.gateway
                                    .buckets
                                    .find(new BucketName(BUCKET))
                                    .orElseThrow()
                                    .tenant())
                            .isNotEqualTo(Objects.requireNonNull(api.credentials.get("OTHER"))
                                    .tenant()
                                    .id());
                }));
    }

    /** Returns all methods except the one that requests a token. */
    private static Stream<MethodDescriptor<?, ?>> methods() {
        String requestsToken = AuthServiceGrpc.getGetAccessTokenMethod().getFullMethodName();
        return SERVICES.stream()
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> !method.getFullMethodName().equals(requestsToken));
    }

    private record Outcome(Status status, List<Object> messages) {}

    private <Q, A> Outcome call(MethodDescriptor<Q, A> method, Optional<String> token) throws Exception {
        Metadata headers = new Metadata();
        token.ifPresent(text -> headers.put(BearerInterceptor.AUTHORIZATION, "Bearer " + text));
        CompletableFuture<Status> ended = new CompletableFuture<>();
        List<Object> messages = new CopyOnWriteArrayList<>();
        ClientCall<Q, A> call = api.channel.newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(A message) {
                        messages.add(message);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.complete(status);
                    }
                },
                headers);
        call.request(100);
        call.sendMessage(
                method.parseRequest(naming(prototype(method)).toByteString().newInput()));
        call.halfClose();
        return new Outcome(ended.get(20, TimeUnit.SECONDS), messages);
    }

    private static Message prototype(MethodDescriptor<?, ?> method) {
        PrototypeMarshaller<?> marshaller = (PrototypeMarshaller<?>) method.getRequestMarshaller();
        return (Message) Objects.requireNonNull(marshaller.getMessagePrototype());
    }

    /** Returns a request that names the other tenant's bucket and key in all suitable fields. */
    private static Message naming(Message prototype) {
        Message.Builder request = prototype.toBuilder();
        for (FieldDescriptor field : prototype.getDescriptorForType().getFields()) {
            if (field.isRepeated()) {
                continue;
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.STRING) {
                switch (field.getName()) {
                    case "bucket_name", "source_bucket" -> request.setField(field, BUCKET);
                    case "object_key", "source_key", "prefix", "upload_id" -> request.setField(field, "secret");
                    default -> {
                        // Other fields name neither bucket nor key.
                    }
                }
            } else if (field.getName().equals("part_number")) {
                request.setField(field, 1);
            } else if (field.getName().equals("metadata")) {
                request.setField(field, naming(request.newBuilderForField(field).build()));
            }
        }
        return request.build();
    }
}
