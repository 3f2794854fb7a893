package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.background.alert.AlertLeases.Told;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The documents with findings that gateways keep in the catalogue. Another release may have written them. */
public final class FindingJsonCodec {
    private FindingJsonCodec() {}

    public static String write(List<Finding> findings) {
        return document(findings).toString();
    }

    public static String write(Told told) {
        return document(told.problems()).put("time", told.time().toEpochMilli()).toString();
    }

    private static ObjectNode document(List<Finding> findings) {
        ObjectNode document = JsonMapper.shared().createObjectNode();
        for (Finding finding : findings) {
            document.withArrayProperty("findings")
                    .addObject()
                    .put("kind", finding.kind().toString())
                    .put("subject", finding.subject())
                    .put("severity", finding.severity().name())
                    .put("title", finding.title())
                    .put("explanation", finding.explanation())
                    .put("page", finding.page());
        }
        return document;
    }

    public static List<Finding> findings(String document) {
        return JsonMapper.shared()
                .readTree(document)
                .path("findings")
                .valueStream()
                .map(finding -> new Finding(
                        Kind.parse(finding.path("kind").asString()).orElse(Kind.OTHER),
                        finding.path("subject").asString(),
                        Severity.valueOf(finding.path("severity").asString()),
                        finding.path("title").asString(),
                        finding.path("explanation").asString(),
                        finding.path("page").asString()))
                .toList();
    }

    public static Told told(String document) {
        return document.isEmpty()
                ? Told.NOTHING
                : new Told(
                        findings(document),
                        Instant.ofEpochMilli(JsonMapper.shared()
                                .readTree(document)
                                .path("time")
                                .asLong()));
    }
}
