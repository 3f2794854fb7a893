package dev.anvil.metadata.iam;

import static dev.anvil.runtime.failure.RequestArguments.read;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.secret.SecretEncryptor;
import dev.anvil.metadata.user.ShortPolicyValidator;
import dev.anvil.metadata.user.UserChange;
import dev.anvil.metadata.user.UserName;
import dev.anvil.metadata.user.UserStore;
import dev.anvil.model.AdminRole;
import dev.anvil.model.IamErrorCode;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.failure.ServiceFailure;
import java.security.MessageDigest;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * What {@code anvil apply} and {@code anvil export} need and IAM cannot do. Clients of IAM cannot call these actions;
 * the gateway calls them in the batches of super-admins.
 */
@GlobalComponent
final class ManifestActions implements IamActionFamily {
    private final UserStore users;
    private final SecretEncryptor encryptor;
    private final JdbcClient jdbc;

    ManifestActions(UserStore users, SecretEncryptor encryptor, @Global JdbcClient jdbc) {
        this.users = users;
        this.encryptor = encryptor;
        this.jdbc = jdbc;
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.of(
                "GetAccessKeyMatch",
                (call, result) -> match(call, result, secret(call)),
                "GetReplicationKeyMatch",
                (call, result) -> match(call, result, replicationSecret(call)),
                // It does not begin with Get, so that the audit log records it.
                "ExportAccessKey",
                (call, result) -> result.text("SecretAccessKey", secret(call)),
                "PutUserAdministration",
                (call, _) -> putAdministration(call),
                "PutUserShortPolicy",
                (call, _) -> putShortPolicy(call));
    }

    private static void match(IamCall call, IamXmlWriter result, String stored) {
        byte[] given = call.secret("SecretAccessKey").getBytes(UTF_8);
        result.text("Matches", MessageDigest.isEqual(given, stored.getBytes(UTF_8)));
    }

    private String secret(IamCall call) {
        String id = call.name("AccessKeyId");
        return jdbc.sql("""
                        select access_key_id, secret_key_id, secret from access_key join identity on identity_id = user_id
                        where access_key_id = ? and tenant_id = ?""")
                .params(id, call.tenant())
                .query(this::decrypt)
                .optional()
                .orElseThrow(() -> AccessKeyActions.unknown(id));
    }

    /** Returns the secret of a named target, or of an operator's replication of a bucket. */
    private String replicationSecret(IamCall call) {
        JdbcClient.StatementSpec query = call.has("Target")
                ? jdbc.sql("""
                        select access_key_id, secret_key_id, secret from replication_target
                        where tenant_id = ? and name = ?""").params(call.tenant(), call.text("Target"))
                : jdbc.sql("""
                        select access_key_id, secret_key_id, secret from replication join bucket using (bucket_id)
                        where tenant_id = ? and name = ? and target_id is null
                            and rtrim(endpoint, '/') || '/' || target_bucket = ?""").params(call.tenant(), call.text("Bucket"), call.text("Url"));
        return query.query(this::decrypt)
                .optional()
                .orElseThrow(() -> new IamFailure(IamErrorCode.NO_SUCH_ENTITY, "The replication cannot be found."));
    }

    private String decrypt(ResultSet row, int index) throws SQLException {
        return encryptor.decrypt(
                AccessKeyStore.ownerOf(row.getString("access_key_id")),
                new EncryptedSecret(row.getString("secret_key_id"), row.getBytes("secret")));
    }

    /** Sets the admin role and the expiry of a user. */
    private void putAdministration(IamCall call) {
        String name = call.text("AdminRole");
        AdminRole role = AdminRole.named(name).orElseThrow(() -> ServiceFailure.invalid("unknown admin role " + name));
        try {
            Optional<Instant> expires =
                    call.optional("Expires").filter(time -> !time.isEmpty()).map(Instant::parse);
            var _ = users.update(call.account().name(), user(call), new UserChange(null, role, expires));
        } catch (DateTimeParseException e) {
            throw ServiceFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    private void putShortPolicy(IamCall call) {
        ShortPolicy policy =
                read(call.text("Policy"), text -> ShortPolicyValidator.requireValid(ShortPolicy.parse(text)));
        var _ = users.grant(call.account().name(), user(call), policy);
    }

    private static UserName user(IamCall call) {
        return read(call.name("UserName"), UserName::new);
    }
}
