package dev.anvil.metadata.iam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.metadata.tenant.AccountId;
import dev.anvil.metadata.tenant.CanonicalId;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.model.IamErrorCode;
import dev.anvil.model.Quota;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.TenantId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class IamCallTest {
    private static final TenantDetails ACCOUNT = new TenantDetails(
            TenantId.create(),
            new TenantName("acme"),
            "Acme",
            "",
            new CanonicalId("c".repeat(64)),
            new AccountId("123456789012"),
            Instant.EPOCH,
            new Quota(null, null),
            RetentionLimits.NONE);

    @Test
    void refusesAParameterThatTheActionDidNotRead() {
        IamCall call = call(Map.of("UserName", "bob", "PermissionBoundary", "misspelled", "Tags", ""));
        call.name("UserName");
        assertRefused(call::requireAllRead, IamErrorCode.VALIDATION_ERROR);

        call.text("PermissionBoundary");
        call.requireAllRead();
    }

    @Test
    void secretsAreNotAudited() {
        IamCall call = call(Map.of("SecretAccessKey", "hunter2"));

        assertThat(call.secret("SecretAccessKey")).isEqualTo("hunter2");
        assertThat(call.audited()).isEqualTo(Map.of("SecretAccessKey", "(hidden)"));
    }

    @Test
    void namesAndPathsHaveTheFormOfIam() {
        assertThat(call(Map.of()).path("Path")).isEqualTo("/");
        assertThat(call(Map.of("Path", "/a/b/")).path("Path")).isEqualTo("/a/b/");
        assertRefused(() -> call(Map.of("Path", "/a")).path("Path"), IamErrorCode.VALIDATION_ERROR);
        for (String name : List.of("", "a/b", "a\0", "n".repeat(129))) {
            assertRefused(() -> call(Map.of("UserName", name)).name("UserName"), IamErrorCode.VALIDATION_ERROR);
        }
    }

    @Test
    void pagesAndListsHaveLimits() {
        assertThat(call(Map.of()).page()).isEqualTo(new IamPageRequest("", 100));
        assertRefused(() -> call(Map.of("MaxItems", "1001")).page(), IamErrorCode.VALIDATION_ERROR);

        Map<String, String> members = new HashMap<>();
        for (int i = 1; i <= 101; i++) {
            members.put("TagKeys.member." + i, "key");
        }
        assertRefused(() -> call(members).members("TagKeys"), IamErrorCode.VALIDATION_ERROR);
    }

    @Test
    void keysOfTagsMustDifferInMoreThanTheirCase() {
        assertRefused(
                () -> call(Map.of("Tags.member.1.Key", "team", "Tags.member.2.Key", "TEAM"))
                        .tags(),
                IamErrorCode.INVALID_INPUT);
    }

    private static IamCall call(Map<String, String> parameters) {
        return new IamCall(ACCOUNT, parameters, "");
    }

    private static void assertRefused(ThrowingCallable call, IamErrorCode code) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        IamFailure.class, failure -> assertThat(failure.code()).isEqualTo(code));
    }
}
