package dev.anvil.gateway.protocol.grpc;

import dev.anvil.admin.v1.ListFindingsResponse;
import dev.anvil.admin.v1.TestAlertsRequest;
import dev.anvil.admin.v1.TestAlertsResponse;
import dev.anvil.model.finding.Finding;
import dev.anvil.status.RedundancyProtoConverter;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Lists the findings, and sends tests to the receivers of alerts. */
final class AlertAdministration {
    private final Supplier<List<Finding>> findings;
    private final BiFunction<String, Map<String, String>, List<String>> tester;

    AlertAdministration(
            Supplier<List<Finding>> findings, BiFunction<String, Map<String, String>, List<String>> tester) {
        this.findings = findings;
        this.tester = tester;
    }

    ListFindingsResponse findings() {
        return ListFindingsResponse.newBuilder()
                .addAllFindings(findings.get().stream()
                        .map(RedundancyProtoConverter::message)
                        .toList())
                .build();
    }

    TestAlertsResponse test(TestAlertsRequest request) {
        return TestAlertsResponse.newBuilder()
                .addAllReceivers(tester.apply(request.getName(), request.getFieldsMap()))
                .build();
    }
}
