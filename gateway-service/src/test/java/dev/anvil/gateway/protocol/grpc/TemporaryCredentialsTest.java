package dev.anvil.gateway.protocol.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.UserAdminGrpc;
import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.memory.LargeMemory;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.auth.SecretFingerprint;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.gateway.security.auth.StsSession;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Access tokens for credentials that STS has issued. */
class TemporaryCredentialsTest {
    private static final String PARENT = "PARENT";
    private final MemoryApi api = new MemoryApi();

    @AfterEach
    void stop() {
        api.close();
    }

    private String sessionToken(AdminRole adminRole) {
        Credential parent = Objects.requireNonNull(api.credentials.get(PARENT));
        Instant now = Instant.now();
        StsSession session = new StsSession(
                "ASIATEMPORARY",
                "temporary-secret",
                now,
                now.plusSeconds(900),
                StsSession.Parent.of(PARENT, parent.user(), SecretFingerprint.of(parent.clientSecret())),
                null,
                "",
                List.of(),
                List.of(),
                List.of(),
                "",
                "",
                "",
                "",
                List.of(),
                adminRole);
        return new SessionTokenCodec(List.of("0123456789abcdef"), InstantSource.system(), LargeMemory.account())
                .issue(session)
                .orElseThrow();
    }

    private String accessToken(String secret, String sessionToken) {
        return AuthServiceGrpc.newBlockingStub(api.channel)
                .getAccessToken(GetAccessTokenRequest.newBuilder()
                        .setClientId("ASIATEMPORARY")
                        .setClientSecret(secret)
                        .setSessionToken(sessionToken)
                        .build())
                .getAccessToken();
    }

    private int buckets(String accessToken) {
        return BucketServiceGrpc.newBlockingStub(api.channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(bearer(accessToken)))
                .listBuckets(ListBucketsRequest.getDefaultInstance())
                .getBucketsCount();
    }

    private static Metadata bearer(String accessToken) {
        Metadata headers = new Metadata();
        headers.put(BearerInterceptor.AUTHORIZATION, "Bearer " + accessToken);
        return headers;
    }

    @Test
    void sessionHasThePermissionsOfItsUserUntilTheUserIsDeleted() {
        api.credentials.put(
                PARENT, MemoryGateway.credential("acme", PARENT, AdminRole.SUPER_ADMIN, new ShortPolicy("*", "*")));
        String token = accessToken("temporary-secret", sessionToken(AdminRole.NONE));
        assertThat(buckets(token)).isZero();

        api.credentials.remove(PARENT);
        assertThatThrownBy(() -> buckets(token))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("UNAUTHENTICATED");
    }

    @Test
    void accessTokenEndsWithTheSecretThatRequestedIt() {
        Credential key = MemoryGateway.credential("acme", PARENT, AdminRole.NONE, new ShortPolicy("*", "*"));
        api.credentials.put(PARENT, withNewSecret(key, List.of(new Credential.RetiringSecret("old", Instant.MAX))));
        String ofOld = accessTokenOfParent("old");
        String ofNew = accessTokenOfParent("new");
        assertThat(buckets(ofOld)).isZero();

        api.credentials.put(PARENT, withNewSecret(key, List.of()));
        assertThatThrownBy(() -> buckets(ofOld)).hasMessageContaining("UNAUTHENTICATED");
        assertThat(buckets(ofNew)).isZero();
    }

    private String accessTokenOfParent(String secret) {
        return AuthServiceGrpc.newBlockingStub(api.channel)
                .getAccessToken(GetAccessTokenRequest.newBuilder()
                        .setClientId(PARENT)
                        .setClientSecret(secret)
                        .build())
                .getAccessToken();
    }

    private static Credential withNewSecret(Credential key, List<Credential.RetiringSecret> retiring) {
        return new Credential(
                key.user(),
                key.userName(),
                PARENT,
                "new",
                key.tenant(),
                key.grants(),
                key.adminRole(),
                true,
                null,
                retiring,
                key.iamUser(),
                null);
    }

    /** Users choose the ids of their access keys, so one could get a token for the id of a future user. */
    @Test
    void accessTokenDoesNotPassToTheNextOwnerOfItsClientId() {
        ShortPolicy all = new ShortPolicy("*", "*");
        api.credentials.put("carol", MemoryGateway.credential("acme", "carol", AdminRole.NONE, all));
        String token = AuthServiceGrpc.newBlockingStub(api.channel)
                .getAccessToken(GetAccessTokenRequest.newBuilder()
                        .setClientId("carol")
                        .setClientSecret("secret")
                        .build())
                .getAccessToken();
        assertThat(buckets(token)).isZero();

        api.credentials.put("carol", MemoryGateway.credential("globex", "carol", AdminRole.NONE, all));
        assertThatThrownBy(() -> buckets(token)).hasMessageContaining("UNAUTHENTICATED");
    }

    /** The admin role of a user does not apply to its sessions, which may have been passed on. */
    @Test
    void sessionAdministersTheInstallationOnlyIfItHasAnAdminRole() {
        api.credentials.put(PARENT, MemoryGateway.credential("acme", PARENT, AdminRole.SUPER_ADMIN));
        assertThatThrownBy(() -> adminRole(accessToken("temporary-secret", sessionToken(AdminRole.NONE))))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("PERMISSION_DENIED");
        assertThat(adminRole(accessToken("temporary-secret", sessionToken(AdminRole.READ_ONLY_VIEWER))))
                .isEqualTo(dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER);
    }

    private dev.anvil.admin.v1.AdminRole adminRole(String accessToken) {
        return UserAdminGrpc.newBlockingStub(api.channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(bearer(accessToken)))
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getAdminRole();
    }

    @Test
    void wrongSecretOrSessionTokenIsRefused() {
        api.credentials.put(PARENT, MemoryGateway.credential("acme", PARENT, AdminRole.NONE));
        String token = sessionToken(AdminRole.NONE);
        for (String[] wrong : new String[][] {{"other", token}, {"temporary-secret", ""}, {"temporary-secret", "x"}}) {
            assertThatThrownBy(() -> accessToken(wrong[0], wrong[1]))
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessageContaining("UNAUTHENTICATED");
        }
    }
}
