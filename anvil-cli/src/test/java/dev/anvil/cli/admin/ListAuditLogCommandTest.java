package dev.anvil.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.AuditEntry;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListAuditLogCommandTest {
    @Test
    void eachChangeIsOneLineAndAUserHasOneName() {
        String policy = "{\n  \"Statement\": \"" + "x".repeat(500) + "\"\n}";
        String text = ListAuditLogCommand.text(
                List.of(
                        AuditEntry.newBuilder()
                                .setAuditId(3)
                                .setActor("arn:aws:iam::701093657997:user/dev/bob")
                                .setAction("iam:PutUserPolicy")
                                .setSubject("acme")
                                .setDetail(policy)
                                .build(),
                        AuditEntry.newBuilder()
                                .setAuditId(2)
                                .setActor("acme/bob (AKIAMY6)")
                                .setAction("bucket.setting")
                                .setSubject("photos")
                                .build(),
                        AuditEntry.newBuilder()
                                .setAuditId(1)
                                .setActor("arn:aws:iam::1:user/eve")
                                .setAction("iam:CreateUser")
                                .setSubject("deleted")
                                .build()),
                Map.of("701093657997", "acme"));
        assertThat(text.lines()).hasSize(4).allMatch(line -> line.length() < 200);
        assertThat(text)
                .containsSubsequence(" acme/bob ", "{ \"Statement\"", " acme/bob ", "arn:aws:iam::1:user/eve")
                .doesNotContain("AKIA");
    }
}
