package dev.anvil.runtime.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class LogLevelTest {
    private static LogLevel read(String own, String rustLog) {
        return LogLevel.read(name -> name.equals("RUST_LOG") ? rustLog : own);
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', INFO",
        "debug, '', DEBUG",
        "WARN, trace, WARN",
        "'', error, ERROR",
        "'', 'warn,hyper=trace', WARN",
        "'', 'warn, anvil=debug', DEBUG",
        "'', cargo=debug, INFO"
    })
    void levelFollowsFromTheVariables(String own, String rustLog, LogLevel expected) {
        assertThat(read(own, rustLog)).isEqualTo(expected);
    }

    @Test
    void unknownLevelIsRefused() {
        assertThatThrownBy(() -> read("verbose", ""))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("ANVIL_LOG_LEVEL is 'verbose'");
    }

    @ParameterizedTest
    @CsvSource({"trace, TRACE, INFO", "error, ERROR, ERROR"})
    void librariesOfAServiceNeverLogBelowInfo(String level, String own, String libraries) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", Map.of("ANVIL_LOG_LEVEL", level)));
        new LogLevelEnvironmentPostProcessor().postProcessEnvironment(environment, new SpringApplication());
        assertThat(environment.getProperty("logging.level.dev.anvil")).isEqualTo(own);
        assertThat(environment.getProperty("logging.level.ROOT")).isEqualTo(libraries);
    }
}
