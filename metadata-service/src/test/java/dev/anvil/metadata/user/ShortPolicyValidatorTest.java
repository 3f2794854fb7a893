package dev.anvil.metadata.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.ShortPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShortPolicyValidatorTest {
    @ParameterizedTest
    @ValueSource(strings = {"*", "photos", "photos/*", "photos/2026/*", "photos/2026/a.jpg", "photos/a b+ü/*"})
    void acceptsResources(String resource) {
        ShortPolicy policy = new ShortPolicy("object:*", resource);
        assertThat(ShortPolicyValidator.requireValid(policy)).isEqualTo(policy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "**", "*/a", "photos/", "photos/*/a", "Photos", "photo*", "photos/**", "photos/\0"})
    void refusesResourcesThatMatchNothing(String resource) {
        assertThatThrownBy(() -> ShortPolicyValidator.requireValid(new ShortPolicy("object:*", resource)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "object", "object:", "object:create", "bucket:readd", "OBJECT:read", "object:*|*"})
    void refusesUnknownActions(String action) {
        assertThatThrownBy(() -> ShortPolicyValidator.requireValid(new ShortPolicy(action, "*")))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
