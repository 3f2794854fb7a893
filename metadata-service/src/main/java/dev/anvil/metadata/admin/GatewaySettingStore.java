package dev.anvil.metadata.admin;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.secret.SecretEncryptor;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** The settings of all gateways, each a map of fields. Their number and size are limited, because gateways read all. */
@GlobalComponent
public final class GatewaySettingStore {
    static final int MAX_SETTINGS = 100;
    static final int MAX_BYTES = 16 << 10;

    private static final JsonMapper JSON = new JsonMapper();
    private static final TypeReference<Map<String, String>> FIELDS = new TypeReference<>() {};

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final SecretEncryptor encryptor;

    private record Row(String name, String json) {}

    GatewaySettingStore(@Global JdbcClient jdbc, @Global TransactionTemplate transactions, SecretEncryptor encryptor) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.encryptor = encryptor;
    }

    /** Creates or replaces a setting. */
    public void put(String name, Map<String, String> fields) {
        String json = JSON.writeValueAsString(fields);
        if ((name + json).getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw ServiceFailure.invalid("a setting has at most " + MAX_BYTES + " bytes");
        }
        transactions.executeWithoutResult(_ -> {
            // Otherwise concurrent calls could exceed the limit. Readers do not wait.
            jdbc.sql("lock table setting in exclusive mode").update();
            long others = jdbc.sql("select count(*) from setting where name <> ?")
                    .param(name)
                    .query(Long.class)
                    .single();
            if (others >= MAX_SETTINGS) {
                throw RefusalReason.LIMIT_EXCEEDED.failure(
                        "there are " + MAX_SETTINGS + " settings, which is the maximum; delete one first");
            }
            store(new Row(name, json));
        });
    }

    private void store(Row row) {
        EncryptedSecret encrypted = encryptor.encrypt(ownerOf(row.name()), row.json());
        jdbc.sql("""
                        insert into setting (name, fields, secret_key_id) values (?, ?, ?)
                        on conflict (name) do update set fields = excluded.fields, secret_key_id = excluded.secret_key_id""")
                .params(row.name(), encrypted.ciphertext(), encrypted.keyId())
                .update();
    }

    public void delete(String name) {
        if (jdbc.sql("delete from setting where name = ?").param(name).update() == 0) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.NOT_FOUND,
                    "NO_SUCH_SETTING",
                    "there is no setting '" + name + "': list them with `anvil admin settings list`");
        }
    }

    /** Returns the fields of each setting, ordered by its name. */
    public Map<String, Map<String, String>> all() {
        Map<String, Map<String, String>> all = new LinkedHashMap<>();
        jdbc.sql("select name, fields, secret_key_id from setting order by name")
                .query(this::decrypt)
                .list()
                .forEach(row -> all.put(row.name(), JSON.readValue(row.json(), FIELDS)));
        return all;
    }

    /** Returns the number of settings per encryption key. */
    public Map<String, Long> countByKey() {
        return jdbc.sql("select secret_key_id from setting").query((row, _) -> row.getString(1)).list().stream()
                .collect(Collectors.groupingBy(key -> key, Collectors.counting()));
    }

    /** Re-encrypts the settings that do not use the first key, and returns their number. */
    public long reencrypt() {
        return transactions.execute(_ -> {
            jdbc.sql("lock table setting in exclusive mode").update();
            List<Row> rows = jdbc.sql("select name, fields, secret_key_id from setting where secret_key_id <> ?")
                    .param(encryptor.keyId())
                    .query(this::decrypt)
                    .list();
            rows.forEach(this::store);
            return (long) rows.size();
        });
    }

    private Row decrypt(ResultSet row, int index) throws SQLException {
        String name = row.getString("name");
        return new Row(
                name,
                encryptor.decrypt(
                        ownerOf(name), new EncryptedSecret(row.getString("secret_key_id"), row.getBytes("fields"))));
    }

    private static String ownerOf(String name) {
        return "setting " + name;
    }
}
