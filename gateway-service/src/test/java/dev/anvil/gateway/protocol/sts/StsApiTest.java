package dev.anvil.gateway.protocol.sts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.protocol.query.AwsQueryException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StsApiTest {
    @Test
    void accountOfARoleCanBeEmpty() {
        assertThat(StsApi.accountOf("arn:aws:iam::123456789012:role/ops/admin")).isEqualTo("123456789012");
        assertThat(StsApi.accountOf("arn:aws:iam:::role/admin")).isEmpty();
    }

    /** The ARN is logged, also for callers without credentials. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "arn:aws:iam::1\nWARN forged:role/admin",
                "arn:aws:iam::123456789012:role/a\nWARN forged",
                "arn:aws:iam::123456789012:user/admin",
            })
    void refusesInvalidArnsOfRoles(String arn) {
        assertThatThrownBy(() -> StsApi.accountOf(arn)).isInstanceOf(AwsQueryException.class);
    }
}
