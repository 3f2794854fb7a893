package dev.anvil.gateway.protocol.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.PutObjectRequest;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerServiceDefinition;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/** Parses access tokens and messages of the gRPC API. */
public final class FuzzedCalls {
    private static final AccessTokenSigningKey KEY = AccessTokenSigningKey.of("a secret of the gateways");
    private static final AccessTokenCodec TOKENS = new AccessTokenCodec(() -> List.of(KEY), () -> Instant.EPOCH);
    private static final Marshaller<PutObjectRequest> UPLOADS = uploads();

    private FuzzedCalls() {}

    /** Also with a valid signature, because only then the content is parsed. */
    public static void accessToken(byte[] input) {
        String content = new String(input, UTF_8);
        TOKENS.verify(content + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(KEY.sign(content)));
    }

    @SuppressWarnings("unchecked") // PutObject receives messages of this type.
    private static Marshaller<PutObjectRequest> uploads() {
        ServerServiceDefinition service =
                PutObjectRequestMarshaller.in(new ObjectServiceGrpc.ObjectServiceImplBase() {}.bindService());
        return (Marshaller<PutObjectRequest>)
                service.getMethod(ObjectServiceGrpc.getPutObjectMethod().getFullMethodName())
                        .getMethodDescriptor()
                        .getRequestMarshaller();
    }

    /** A message that was accepted is encoded and parsed unchanged. */
    public static void uploadMessage(byte[] input) {
        PutObjectRequest message = UPLOADS.parse(new ByteArrayInputStream(input));
        if (!UPLOADS.parse(UPLOADS.stream(message)).equals(message)) {
            throw new AssertionError("the message changes: " + message);
        }
    }
}
