package dev.anvil.gateway.background.finding;

import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** The operator knows of a kind of problem, which is therefore only a notice until the given time. */
record Mute(Kind kind, Instant until) {
    static final StoredSettingSchema<Mute> TYPE =
            new StoredSettingSchema<>("mute", true, "", List.of("until"), Set.of(), Mute::parse);

    private static Mute parse(StoredSetting setting) {
        Kind kind = Kind.parse(setting.id())
                .orElseThrow(() -> new IllegalArgumentException("'" + setting.id()
                        + "' is not a kind of finding: give one of " + Arrays.toString(Kind.values())));
        try {
            return new Mute(kind, Instant.parse(setting.field("until")));
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "until is '" + setting.field("until") + "': give a time such as 2030-01-31T12:00:00Z", e);
        }
    }

    Finding applyTo(Finding finding, Instant now) {
        return finding.kind() == kind && finding.isProblem() && now.isBefore(until)
                ? new Finding(
                        kind,
                        finding.subject(),
                        Severity.INFO,
                        finding.title(),
                        finding.explanation() + " This is muted until " + HumanReadableText.utcTime(until) + ".",
                        finding.page())
                : finding;
    }
}
