package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.AuditAdminGrpc;
import dev.anvil.admin.v1.UserAdminGrpc;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.grpc.MemoryApi;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;

/** Calls every method of every service in {@code anvil.admin.v1}, so that new ones are tested automatically. */
final class AdminAuthorizationTest {
    /** A viewer may call a method whose name starts with one of these, and no other. */
    private static final List<String> READING = List.of("List", "Get", "Find", "Count", "Verify", "TestPolicy");

    private final MemoryApi api = new MemoryApi();

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void callsWithoutATokenAreRefused() throws Exception {
        assertThat(endingWith(Status.Code.UNAUTHENTICATED, api.channel)).isEqualTo(methods());
    }

    @Test
    void allPermissionsInATenantAreNotSufficient() throws Exception {
        assertThat(denied(AdminRole.NONE)).isEqualTo(methods());
    }

    @Test
    void aTokenWithScopesIsNotSufficient() throws Exception {
        assertThat(denied(AdminRole.SUPER_ADMIN, "*|*")).isEqualTo(methods());
    }

    @Test
    void viewersMayOnlyRead() throws Exception {
        assertThat(denied(AdminRole.READ_ONLY_VIEWER))
                .containsExactlyElementsOf(
                        methods().stream().filter(method -> !reads(method)).toList());
    }

    @Test
    void superAdminsMayCallEveryMethod() throws Exception {
        assertThat(denied(AdminRole.SUPER_ADMIN)).isEmpty();
    }

    @Test
    void aServiceIsNotServedIfAMethodHasNoRule() {
        assertThatThrownBy(new AdminServiceBuilder(AuditAdminGrpc.getServiceDescriptor())::build)
                .hasMessageContaining("ListAudit");
    }

    private static boolean reads(MethodDescriptor<?, ?> method) {
        return READING.stream().anyMatch(Objects.requireNonNull(method.getBareMethodName())::startsWith);
    }

    private List<MethodDescriptor<?, ?>> denied(AdminRole role, String... scopes) throws Exception {
        api.credentials.put("KEY", MemoryGateway.credential("acme", "KEY", role, new ShortPolicy("*", "*")));
        return endingWith(Status.Code.PERMISSION_DENIED, api.channelOf("KEY", scopes));
    }

    private static List<MethodDescriptor<?, ?>> endingWith(Status.Code code, Channel channel) throws Exception {
        return methods().stream()
                .filter(method -> call(channel, method) == code)
                .toList();
    }

    private static <Q> Status.Code call(Channel channel, MethodDescriptor<Q, ?> method) {
        Q empty = method.parseRequest(InputStream.nullInputStream());
        try {
            var _ = ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, empty);
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    private static List<MethodDescriptor<?, ?>> methods() throws ReflectiveOperationException {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.setResourcePattern("*Grpc.class");
        scanner.addIncludeFilter((_, _) -> true);
        List<MethodDescriptor<?, ?>> methods = new ArrayList<>();
        for (var service : scanner.findCandidateComponents("dev.anvil.admin.v1")) {
            Object contract = Class.forName(service.getBeanClassName())
                    .getMethod("getServiceDescriptor")
                    .invoke(null);
            methods.addAll(((ServiceDescriptor) contract).getMethods());
        }
        assertThat(methods).contains(AuditAdminGrpc.getListAuditMethod(), UserAdminGrpc.getCreateUserMethod());
        return methods;
    }
}
