package dev.anvil.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.client.AuditEntryInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListAuditLogCommandTest {
    @Test
    void eachChangeIsOneLineAndAUserHasOneName() {
        String policy = "{\n  \"Statement\": \"" + "x".repeat(500) + "\"\n}";
        String text = ListAuditLogCommand.text(
                List.of(
                        new AuditEntryInfo(
                                3,
                                Instant.EPOCH,
                                "arn:aws:iam::701093657997:user/dev/bob",
                                "iam:PutUserPolicy",
                                "acme",
                                policy),
                        new AuditEntryInfo(2, Instant.EPOCH, "acme/bob (AKIAMY6)", "bucket.setting", "photos", ""),
                        new AuditEntryInfo(
                                1, Instant.EPOCH, "arn:aws:iam::1:user/eve", "iam:CreateUser", "deleted", "")),
                Map.of("701093657997", "acme"));
        assertThat(text.lines()).hasSize(4).allMatch(line -> line.length() < 200);
        assertThat(text)
                .containsSubsequence(" acme/bob ", "{ \"Statement\"", " acme/bob ", "arn:aws:iam::1:user/eve")
                .doesNotContain("AKIA");
    }
}
