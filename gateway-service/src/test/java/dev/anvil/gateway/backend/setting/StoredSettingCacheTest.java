package dev.anvil.gateway.backend.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.memory.MemoryMetadata;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class StoredSettingCacheTest {
    private static final StoredSettingSchema<String> TYPE =
            new StoredSettingSchema<>("hook", true, "HOOK_", List.of("url"), Set.of(), setting -> setting.field("url"));

    private final List<StoredSetting> catalogue = new ArrayList<>(List.of(hook("a", "url", "first")));
    private int reads;
    private long nanos;
    private boolean unavailable;
    private final StoredSettingCache settings = MemoryMetadata.settings(this::read, () -> nanos);
    private final Supplier<List<String>> urls = settings.of(TYPE);

    private static StoredSetting hook(String id, String field, String value) {
        return new StoredSetting("hook/" + id, Map.of(field, value));
    }

    private List<StoredSetting> read() {
        reads++;
        if (unavailable) {
            throw ServiceFailure.unavailable("no catalogue", new IOException());
        }
        return List.copyOf(catalogue);
    }

    @Test
    void catalogueIsReadOnceASecondAndAfterAnOwnChange() {
        assertThat(urls.get()).containsExactly("first");
        catalogue.add(hook("b", "url", "second"));
        assertThat(urls.get()).containsExactly("first");
        nanos += StoredSettingCache.MAX_AGE.toNanos();
        assertThat(urls.get()).containsExactly("first", "second");
        catalogue.clear();
        settings.invalidate();
        assertThat(urls.get()).isEmpty();
        assertThat(reads).isEqualTo(3);
    }

    @Test
    void changeOfAnotherTypeKeepsTheParsedSettings() {
        List<String> before = urls.get();
        catalogue.add(new StoredSetting("other", Map.of()));
        settings.invalidate();
        assertThat(urls.get()).isSameAs(before);
    }

    @Test
    void lastKnownSettingsAreUsedDuringAnOutage() {
        unavailable = true;
        assertThatThrownBy(urls::get).isInstanceOf(ServiceFailure.class);
        unavailable = false;
        assertThat(urls.get()).containsExactly("first");
        unavailable = true;
        nanos += StoredSettingCache.MAX_AGE.toNanos();
        assertThat(urls.get()).containsExactly("first");
    }

    @Test
    void settingWithAFieldOfALaterReleaseIsIgnored() {
        catalogue.add(hook("b", "only-on-sundays", "true"));
        assertThat(urls.get()).containsExactly("first");
    }
}
