package dev.anvil.standalone.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.standalone.setting.UpOptions;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.testkit.Checkout;
import java.io.IOException;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;

/** Only its name connects a variable with a component of a record, so this compares the records with the reference. */
class SettingRecordsTest {
    private record Component(String variable, String defaultValue) {}

    private static final List<Component> COMPONENTS = new ArrayList<>();

    /** These are needed before any record exists: for conditions of beans, the log, certificates and keys. */
    private static final Pattern READ_EARLY =
            Pattern.compile("ANVIL_(ADMIN_API|LOG_LEVEL|(CLUSTER_)?TLS_.*|VAULT_.*)|RUST_LOG");

    @BeforeAll
    static void findComponents() throws NoSuchMethodException {
        for (var found : ServiceSettingsCheck.recordsIn("dev.anvil").entrySet()) {
            addComponents(found.getKey(), found.getValue());
        }
    }

    private static void addComponents(Class<?> type, String prefix) throws NoSuchMethodException {
        Class<?>[] types = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        for (Parameter parameter : type.getDeclaredConstructor(types).getParameters()) {
            Name name = parameter.getAnnotation(Name.class);
            String property = prefix + "."
                    + DataObjectPropertyName.toDashedForm(name == null ? parameter.getName() : name.value());
            Class<?> element = ResolvableType.forType(parameter.getParameterizedType())
                    .getGeneric()
                    .toClass();
            if (element.isRecord()) {
                addComponents(element, property + ".0");
            } else if (parameter.getType().isRecord()) {
                addComponents(parameter.getType(), property);
            } else {
                DefaultValue fallback = parameter.getAnnotation(DefaultValue.class);
                COMPONENTS.add(new Component(
                        ServiceSettingsCheck.variableOf(ConfigurationPropertyName.of(property)),
                        fallback == null ? "" : String.join(",", fallback.value())));
            }
        }
    }

    @Test
    void everySettingOfAServiceIsRead() throws IOException {
        String yaml = String.join("", Checkout.productSources(".yml"));
        List<String> bound = COMPONENTS.stream().map(Component::variable).toList();
        assertThat(KnownSetting.values())
                .filteredOn(setting -> !setting.services().equals("U") && !setting.isOnlyAVariable())
                .filteredOn(setting -> !bound.contains(setting.name()))
                .filteredOn(setting -> !yaml.contains("${" + setting + ":"))
                .filteredOn(setting -> !READ_EARLY.matcher(setting.name()).matches())
                .as("settings without a component of the same name")
                .isEmpty();
    }

    @Test
    void referenceHasTheDefaultsOfTheRecords() {
        assertThat(COMPONENTS)
                .contains(new Component("ANVIL_DRIVE_ABSENCE", "30m"))
                .filteredOn(component -> !component.defaultValue().isEmpty())
                .allSatisfy(component -> KnownSetting.named(component.variable())
                        .ifPresent(setting ->
                                assertThat(setting.defaultValue()).contains("`" + component.defaultValue() + "`")));
    }

    @Test
    void variableWithThePathOfTheCommandIsNoSetting(@TempDir Path data) {
        UpSettings settings = UpSettings.read(new UpOptions(data, Map.of()), Map.of("ANVIL", "/usr/bin/anvil"));
        assertThat(ServiceSettingsCheck.invalidIn(settings)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"WORKER_CONCURRENCY", "REBALANCE_CONCURRENCY", "LIFECYCLE_DAY", "SWEEP_EVERY", "SWEEP_MAX_SHARE"
            })
    void valueOutOfRangeIsReportedWithItsVariable(String name, @TempDir Path data) {
        UpSettings settings = UpSettings.read(new UpOptions(data, Map.of()), Map.of("ANVIL_" + name, "-1"));
        assertThat(ServiceSettingsCheck.invalidIn(settings))
                .extracting(InvalidSettingException::variable)
                .containsExactly("ANVIL_" + name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ANVIL_SIGV2", "ANVIL_SHARED_CACHE_FRESH", "ANVIL_AUDIT_ASK_EVERY", "ANVIL_DOWN_AFTER"})
    void valueOfTheWrongTypeIsReportedWithItsVariable(String variable, @TempDir Path data) {
        UpSettings settings = UpSettings.read(new UpOptions(data, Map.of()), Map.of(variable, "nonsense"));
        assertThat(ServiceSettingsCheck.invalidIn(settings))
                .extracting(InvalidSettingException::variable)
                .containsExactly(variable);
    }
}
