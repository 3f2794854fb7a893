package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.CancelTaskRequest;
import dev.anvil.admin.v1.CreateRegionRequest;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.DeleteRegionRequest;
import dev.anvil.admin.v1.DeleteSettingRequest;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.DeleteUserRequest;
import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.GetTaskRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.Key;
import dev.anvil.admin.v1.ListAdministratorsRequest;
import dev.anvil.admin.v1.ListAllBucketsRequest;
import dev.anvil.admin.v1.ListAuditRequest;
import dev.anvil.admin.v1.ListEncryptionKeysRequest;
import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.QuotaChange;
import dev.anvil.admin.v1.ReencryptSecretsRequest;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.admin.v1.UpdateRegionRequest;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.admin.v1.UpdateUserRequest;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.AuditLogGrpc;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.Credential;
import dev.anvil.metadata.v1.KeyRingGrpc;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.metadata.v1.RetiringSecret;
import dev.anvil.metadata.v1.SettingCatalogueGrpc;
import dev.anvil.metadata.v1.TaskQueueGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.UsageCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The operations of the administration API. */
class AdministrationIT {
    private final RunningService service = RunningService.shared();
    private final TenantCatalogueGrpc.TenantCatalogueBlockingStub tenants = TenantCatalogueGrpc.newBlockingStub(
                    service.channel())
            .withInterceptors(AuditActorContext.clientInterceptor("default/admin (ID)"));
    private final UserCatalogueGrpc.UserCatalogueBlockingStub users =
            UserCatalogueGrpc.newBlockingStub(service.channel());
    private final BucketCatalogueGrpc.BucketCatalogueBlockingStub buckets =
            BucketCatalogueGrpc.newBlockingStub(service.channel());
    private final UsageCatalogueGrpc.UsageCatalogueBlockingStub usage =
            UsageCatalogueGrpc.newBlockingStub(service.channel());
    private final TaskQueueGrpc.TaskQueueBlockingStub tasks = TaskQueueGrpc.newBlockingStub(service.channel());
    private final AuditLogGrpc.AuditLogBlockingStub audit = AuditLogGrpc.newBlockingStub(service.channel());
    private final String tenant = RunningService.fresh("admin-tenant");

    private Tenant createTenant() {
        return tenants.createTenant(CreateTenantRequest.newBuilder()
                .setName(tenant)
                .setEmail("ops@example.com")
                .build());
    }

    private UserWithSecret createUser(UserCatalogueGrpc.UserCatalogueBlockingStub users, String name, AdminRole role) {
        return users.createUser(CreateUserRequest.newBuilder()
                .setTenant(tenant)
                .setName(name)
                .setAdminRole(role)
                .build());
    }

    private List<AuditEntry> log(String subject) {
        return audit.listAudit(ListAuditRequest.getDefaultInstance()).getEntriesList().stream()
                .filter(entry -> entry.getSubject().equals(subject))
                .toList();
    }

    @Test
    void changesSinglePropertiesOfATenant() {
        createTenant();
        tenants.updateTenant(UpdateTenantRequest.newBuilder()
                .setName(tenant)
                .setDisplayName("The Tenant")
                .setQuota(QuotaChange.newBuilder().setBytes(1_000).setObjects(10))
                .build());
        Tenant changed = tenants.updateTenant(UpdateTenantRequest.newBuilder()
                .setName(tenant)
                .setQuota(QuotaChange.newBuilder().setObjects(-1))
                .build());
        assertThat(changed.getDisplayName()).isEqualTo("The Tenant");
        assertThat(changed.getEmail()).isEqualTo("ops@example.com");
        assertThat(changed.getQuota().getBytes()).isEqualTo(1_000);
        assertThat(changed.getQuota().hasObjects()).isFalse();
    }

    @Test
    void auditLogContainsEveryChangeWithItsActor() {
        createTenant();
        createUser(users, "worker", AdminRole.ADMIN_ROLE_NONE);
        var _ = users.grantPolicy(PolicyRequest.newBuilder()
                .setTenant(tenant)
                .setUser("worker")
                .setPolicy(Policy.newBuilder().setAction("policy:grant").setResource("photos/*"))
                .build());
        assertThat(log(tenant)).singleElement().satisfies(entry -> {
            assertThat(entry.getAction()).isEqualTo("tenant.create");
            assertThat(entry.getActor()).isEqualTo("default/admin (ID)");
        });
        assertThat(log(tenant + "/worker"))
                .extracting(AuditEntry::getAction)
                .containsExactly("policy.grant", "user.create");
        assertThat(log(tenant + "/worker").getFirst().getDetail()).isEqualTo("policy:grant|photos/*");
    }

    @Test
    void auditLogOmitsRefusedChanges() {
        createTenant();
        assertRefused(RefusalReason.ALREADY_EXISTS, this::createTenant);
        assertThat(log(tenant)).hasSize(1);
    }

    /**
     * A bucket is created and deleted in two databases. The audit entry is written first, and is deleted if the change
     * is refused.
     */
    @Test
    void auditLogOmitsRefusedBucketCreations() {
        Tenant owner = createTenant();
        String name = RunningService.fresh("audited-bucket");
        BucketCatalogueGrpc.BucketCatalogueBlockingStub asAdmin =
                buckets.withInterceptors(AuditActorContext.clientInterceptor("default/admin (ID)"));
        CreateBucketRequest create = CreateBucketRequest.newBuilder()
                .setName(name)
                .setTenantId(owner.getTenantId())
                .build();
        Bucket made = asAdmin.createBucket(create);
        assertThat(made.getName()).isEqualTo(name);
        assertRefused(RefusalReason.BUCKET_ALREADY_OWNED, () -> asAdmin.createBucket(create));
        assertThat(log(name)).extracting(AuditEntry::getDetail).containsExactly("created");
    }

    /** The person who started a session is at the end of the text. */
    @Test
    void auditLogContainsLongActors() {
        createTenant();
        String actor = "a".repeat(700) + " started by eve";
        TenantCatalogueGrpc.newBlockingStub(service.channel())
                .withInterceptors(AuditActorContext.clientInterceptor(actor))
                .updateTenant(UpdateTenantRequest.newBuilder()
                        .setName(tenant)
                        .setDisplayName("x")
                        .build());
        assertThat(log(tenant).getFirst().getActor()).isEqualTo(actor);
    }

    @Test
    void oldSecretIsAcceptedDuringARotation() {
        createTenant();
        UserWithSecret made = createUser(users, "rotated", AdminRole.ADMIN_ROLE_NONE);
        RotateSecretRequest rotate = RotateSecretRequest.newBuilder()
                .setTenant(tenant)
                .setName("rotated")
                .setOverlapSeconds(3_600)
                .build();
        UserWithSecret second = users.rotateSecret(rotate);
        UserWithSecret third = users.rotateSecret(rotate);
        Credential credential = lookUp(made);
        assertThat(credential.getClientSecret()).isEqualTo(third.getClientSecret());
        assertThat(credential.getRetiringList())
                .extracting(RetiringSecret::getClientSecret)
                .containsExactly(second.getClientSecret(), made.getClientSecret());
        users.rotateSecret(rotate);
        users.rotateSecret(rotate);
        assertRefused(RefusalReason.LIMIT_EXCEEDED, () -> users.rotateSecret(rotate));

        UserWithSecret reset = users.resetSecret(ResetSecretRequest.newBuilder()
                .setTenant(tenant)
                .setName("rotated")
                .build());
        assertThat(lookUp(made).getClientSecret()).isEqualTo(reset.getClientSecret());
        assertThat(lookUp(made).getRetiringList()).isEmpty();
    }

    private Credential lookUp(UserWithSecret user) {
        return users.lookUpCredential(LookUpCredentialRequest.newBuilder()
                .setClientId(user.getUser().getClientId())
                .build());
    }

    @Test
    void userCanBeDisabledAndExpires() {
        createTenant();
        UserWithSecret made = createUser(users, "leaving", AdminRole.ADMIN_ROLE_NONE);
        UpdateUserRequest.Builder update =
                UpdateUserRequest.newBuilder().setTenant(tenant).setName("leaving");
        assertThat(users.updateUser(update.setEnabled(false).build()).getEnabled())
                .isFalse();
        assertThat(lookUp(made).getUser().getEnabled()).isFalse();
        long expires = made.getUser().getCreatedMillis() + 60_000;
        assertThat(users.updateUser(
                        update.setEnabled(true).setExpiresMillis(expires).build()))
                .satisfies(user -> assertThat(user.getExpiresMillis()).isEqualTo(expires));
        assertThat(users.updateUser(update.clearEnabled().setExpiresMillis(0).build())
                        .getExpiresMillis())
                .isZero();
    }

    @Test
    @RunsIn(Level.CI)
    void lastAdministratorCannotBeRemoved() {
        try (RunningService fresh = RunningService.start(TestPostgres.empty(), TestPostgres.empty())) {
            var freshUsers = UserCatalogueGrpc.newBlockingStub(fresh.channel());
            var freshTenants = TenantCatalogueGrpc.newBlockingStub(fresh.channel());
            var _ = freshTenants.createTenant(
                    CreateTenantRequest.newBuilder().setName(tenant).build());
            createUser(freshUsers, "root", AdminRole.ADMIN_ROLE_SUPER_ADMIN);
            DeleteTenantRequest deletion =
                    DeleteTenantRequest.newBuilder().setName(tenant).build();
            assertRefused(RefusalReason.LAST_ADMIN, () -> freshTenants.deleteTenant(deletion));
            UpdateUserRequest.Builder root =
                    UpdateUserRequest.newBuilder().setTenant(tenant).setName("root");
            assertRefused(
                    RefusalReason.LAST_ADMIN,
                    () -> freshUsers.updateUser(root.setEnabled(false).build()));
            assertRefused(
                    RefusalReason.LAST_ADMIN,
                    () -> freshUsers.deleteUser(DeleteUserRequest.newBuilder()
                            .setTenant(tenant)
                            .setName("root")
                            .build()));
            createUser(freshUsers, "second", AdminRole.ADMIN_ROLE_SUPER_ADMIN);
            assertThat(freshUsers
                            .updateUser(root.clearEnabled()
                                    .setAdminRole(AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER)
                                    .build())
                            .getAdminRole())
                    .isEqualTo(AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER);
            assertThat(freshUsers
                            .listAdministrators(ListAdministratorsRequest.getDefaultInstance())
                            .getUsersList())
                    .hasSize(2);
            var _ = freshTenants.createTenant(
                    CreateTenantRequest.newBuilder().setName("successor").build());
            var _ = freshUsers.createUser(CreateUserRequest.newBuilder()
                    .setTenant("successor")
                    .setName("root")
                    .setAdminRole(AdminRole.ADMIN_ROLE_SUPER_ADMIN)
                    .build());
            assertThatNoException().isThrownBy(() -> freshTenants.deleteTenant(deletion));
        }
    }

    @Test
    @RunsIn(Level.CI)
    void keyRotationReencryptsSecrets() {
        TestPostgres global = TestPostgres.empty();
        TestPostgres regional = TestPostgres.empty();
        String newer = "fedcba9876543210".repeat(4);
        UserWithSecret made;
        try (RunningService before = RunningService.start(global, regional)) {
            var _ = TenantCatalogueGrpc.newBlockingStub(before.channel())
                    .createTenant(
                            CreateTenantRequest.newBuilder().setName(tenant).build());
            made = createUser(
                    UserCatalogueGrpc.newBlockingStub(before.channel()), "kept", AdminRole.ADMIN_ROLE_SUPER_ADMIN);
            var _ = SettingCatalogueGrpc.newBlockingStub(before.channel()).putSetting(webhook("shop", "secret"));
        }
        Map<String, String> both =
                Map.of("anvil.secret-encryption-key", newer, "anvil.secret-decryption-keys", RunningService.KEY);
        try (RunningService during = RunningService.start(global.url(), regional.url(), both)) {
            KeyRingGrpc.KeyRingBlockingStub keys = KeyRingGrpc.newBlockingStub(during.channel());
            assertThat(keys.reencryptSecrets(ReencryptSecretsRequest.getDefaultInstance())
                            .getChanged())
                    .isEqualTo(2);
            assertThat(keys.listEncryptionKeys(ListEncryptionKeysRequest.getDefaultInstance())
                            .getKeysList())
                    .extracting(Key::getSecrets)
                    .containsExactly(2L, 0L);
        }
        try (RunningService after =
                RunningService.start(global.url(), regional.url(), Map.of("anvil.secret-encryption-key", newer))) {
            assertThat(UserCatalogueGrpc.newBlockingStub(after.channel())
                            .lookUpCredential(LookUpCredentialRequest.newBuilder()
                                    .setClientId(made.getUser().getClientId())
                                    .build())
                            .getClientSecret())
                    .isEqualTo(made.getClientSecret());
            assertThat(SettingCatalogueGrpc.newBlockingStub(after.channel())
                            .listSettings(ListSettingsRequest.getDefaultInstance())
                            .getSettingsList())
                    .containsExactly(webhook("shop", "secret").getSetting());
        }
    }

    private static PutSettingRequest webhook(String name, String token) {
        PutSettingRequest.Builder request = PutSettingRequest.newBuilder().addSecretFields("token");
        request.getSettingBuilder()
                .setName("webhook/" + name)
                .putFields("url", "https://a")
                .putFields("token", token);
        return request.build();
    }

    @Test
    void settingsAreLimitedAndAuditedWithoutTheirSecrets() {
        var settings = SettingCatalogueGrpc.newBlockingStub(service.channel());
        for (int number = 0; number < 100; number++) {
            var _ = settings.putSetting(webhook("hook-" + number, "secret"));
        }
        assertRefused(RefusalReason.LIMIT_EXCEEDED, () -> settings.putSetting(webhook("more", "secret")));
        assertThatThrownBy(() -> settings.putSetting(webhook("hook-0", "x".repeat(16 << 10))))
                .hasMessageContaining("at most 16384 bytes");

        var _ = settings.putSetting(webhook("hook-0", "replaced"));
        assertThat(log("webhook/hook-0").getFirst().getDetail()).isEqualTo("{url=https://a}");
        DeleteSettingRequest delete =
                DeleteSettingRequest.newBuilder().setName("webhook/hook-0").build();
        var _ = settings.deleteSetting(delete);
        assertThatThrownBy(() -> settings.deleteSetting(delete)).hasMessageContaining("there is no setting");
    }

    @Test
    void onlyAnEmptyRegionIsDeleted() {
        RegionsOf regions = new RegionsOf(service);
        String name = RunningService.fresh("gone-region");
        regions.stub.createRegion(CreateRegionRequest.newBuilder().setName(name).build());
        assertThat(regions.stub
                        .updateRegion(UpdateRegionRequest.newBuilder()
                                .setName(name)
                                .setEndpoint("https://s3.example.com")
                                .build())
                        .getEndpoint())
                .isEqualTo("https://s3.example.com");
        DeleteRegionRequest delete =
                DeleteRegionRequest.newBuilder().setName(name).build();
        var _ = regions.stub.deleteRegion(delete);
        assertRefused(RefusalReason.NOT_FOUND, () -> regions.stub.deleteRegion(delete));
    }

    private record RegionsOf(dev.anvil.metadata.v1.RegionCatalogueGrpc.RegionCatalogueBlockingStub stub) {
        RegionsOf(RunningService service) {
            this(dev.anvil.metadata.v1.RegionCatalogueGrpc.newBlockingStub(service.channel()));
        }
    }

    @Test
    void listsBucketsOfAllTenantsWithQuotaAndUsage() {
        Tenant owner = createTenant();
        String name = RunningService.fresh("admin-bucket");
        var _ = buckets.createBucket(CreateBucketRequest.newBuilder()
                .setName(name)
                .setTenantId(owner.getTenantId())
                .build());
        Bucket changed = buckets.updateBucket(UpdateBucketRequest.newBuilder()
                .setName(name)
                .setQuota(QuotaChange.newBuilder().setBytes(5))
                .build());
        assertThat(changed.getQuota().getBytes()).isEqualTo(5);
        assertThat(buckets.listAllBuckets(ListAllBucketsRequest.newBuilder()
                                .setTenant(tenant)
                                .build())
                        .getBucketsList())
                .singleElement()
                .satisfies(bucket -> assertThat(bucket.getTenantName()).isEqualTo(tenant));
        service.database(Schema.REGIONAL).sql("""
                        insert into usage_delta (bucket_id, objects, versions, bytes, pending_bytes)
                        select bucket_id, 2, 3, 70, 5 from bucket where bucket_id = ?""").param(uuid(changed)).update();
        assertThat(usage.getBucketUsage(GetBucketUsageRequest.newBuilder()
                                .setBucket(name)
                                .build())
                        .getBytes())
                .isEqualTo(70);
        assertThat(usage.getTenantUsage(
                        GetTenantUsageRequest.newBuilder().setName(tenant).build()))
                .satisfies(sum -> {
                    assertThat(sum.getObjects()).isEqualTo(2);
                    assertThat(sum.getVersions()).isEqualTo(3);
                    assertThat(sum.getPendingBytes()).isEqualTo(5);
                });
    }

    private static java.util.UUID uuid(Bucket bucket) {
        var bytes = bucket.getBucketId().asReadOnlyByteBuffer();
        return new java.util.UUID(bytes.getLong(), bytes.getLong());
    }

    @Test
    void showsAndCancelsATask() {
        long id = service.database(Schema.GLOBAL)
                .sql("""
                        insert into task (type, region, subject, due, created)
                        values (1, 'nowhere', ?, now(), now()) returning task_id""")
                .param(RunningService.fresh("subject"))
                .query(Long.class)
                .single();
        assertThat(tasks.getTask(GetTaskRequest.newBuilder().setTaskId(id).build())
                        .getRegion())
                .isEqualTo("nowhere");
        CancelTaskRequest cancel = CancelTaskRequest.newBuilder().setTaskId(id).build();
        assertThat(tasks.cancelTask(cancel).getTaskId()).isEqualTo(id);
        assertRefused(RefusalReason.NOT_FOUND, () -> tasks.cancelTask(cancel));
    }
}
