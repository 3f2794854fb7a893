package dev.anvil.cli.admin;

import dev.anvil.admin.v1.ListEncryptionKeysRequest;
import dev.anvil.admin.v1.ReencryptSecretsRequest;
import dev.anvil.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The commands for encryption keys. */
@Command(name = "keys", description = "Manage the keys that encrypt secrets in the database.")
final class SecretEncryptionKeyCommands {
    @Command(name = "list", description = "List the keys that encrypt secrets in the database.")
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.settings()
                        .listEncryptionKeys(ListEncryptionKeysRequest.getDefaultInstance())
                        .getKeysList(),
                keys -> {
                    Table table = new Table("KEY ID", "ENCRYPTS NEW SECRETS", "KNOWN TO THE SERVICE", "SECRETS");
                    keys.forEach(key -> table.row(key.getKeyId(), key.getFirst(), key.getHeld(), key.getSecrets()));
                    return table.render();
                });
    }

    @Command(
            name = "reencrypt",
            description = "Re-encrypt all secrets with the primary key of the metadata service.",
            footer = {
                "",
                "This is one step of a rotation by hand, which docs/operations/rotation.md describes.",
                "With `anvil up`, `anvil rotate encryption-key` takes all steps."
            })
    int reencrypt(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.settings().reencryptSecrets(ReencryptSecretsRequest.getDefaultInstance()),
                rotation -> rotation.getChanged() + (rotation.getChanged() == 1 ? " secret" : " secrets")
                        + " re-encrypted; all secrets now use key " + rotation.getKeyId());
    }
}
