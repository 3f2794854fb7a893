package dev.anvil.metadata.rpc;

import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.UndeclaredThrowableException;
import org.springframework.util.StringUtils;

/**
 * A gRPC service with ordinary methods: {@code rpc GetApp(GetAppRequest) returns (App)} is served by
 * {@code App getApp(GetAppRequest request)}. The service does not start if a method of its contract is missing.
 */
abstract class UnaryGrpcService implements BindableService {
    private final ServiceDescriptor contract;

    UnaryGrpcService(ServiceDescriptor contract) {
        this.contract = contract;
    }

    @Override
    public final ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(contract);
        contract.getMethods().forEach(method -> bind(method, service));
        return service.build();
    }

    @SuppressWarnings("unchecked") // The method was found by the type of its response.
    private <Q, R> void bind(MethodDescriptor<Q, R> method, ServerServiceDefinition.Builder service) {
        MethodHandle implementation = find(method).asType(MethodType.genericMethodType(1));
        service.addMethod(method, ServerCalls.asyncUnaryCall((request, observer) -> {
            observer.onNext((R) call(implementation, request));
            observer.onCompleted();
        }));
    }

    private MethodHandle find(MethodDescriptor<?, ?> method) {
        String name = StringUtils.uncapitalize(String.valueOf(method.getBareMethodName()));
        MethodType type = MethodType.methodType(
                ((PrototypeMarshaller<?>) method.getResponseMarshaller()).getMessageClass(),
                ((PrototypeMarshaller<?>) method.getRequestMarshaller()).getMessageClass());
        try {
            return MethodHandles.lookup().bind(this, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(getClass().getSimpleName() + " needs the method " + name + type, e);
        }
    }

    private static Object call(MethodHandle implementation, Object request) {
        try {
            return (Object) implementation.invokeExact(request);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceFailure.unavailable("the service is stopping: use another replica", e);
        } catch (Throwable e) {
            throw new UndeclaredThrowableException(e);
        }
    }
}
