package dev.anvil.console.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.console.peer.GatewayClient.Profile;
import org.junit.jupiter.api.Test;

class ProfileTest {
    @Test
    void deletedAccessKeysDoNotCountAsSeparateUsers() {
        assertThat(qualifiedName("AKIAFIRST", ""))
                .isEqualTo(qualifiedName("AKIASECOND", ""))
                .isNotEqualTo(qualifiedName("bob", "acme"));
        assertThat(qualifiedName("bob", "acme")).isNotEqualTo(qualifiedName("bob", "other"));
    }

    private static String qualifiedName(String name, String tenant) {
        return new Profile(name, tenant, AdminRole.ADMIN_ROLE_NONE).qualifiedName();
    }
}
