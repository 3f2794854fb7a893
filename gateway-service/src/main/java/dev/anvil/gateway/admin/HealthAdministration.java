package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.GetRedundancyResponse;
import dev.anvil.admin.v1.ListFindingsResponse;
import dev.anvil.admin.v1.TestAlertsRequest;
import dev.anvil.admin.v1.TestAlertsResponse;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.RedundancyProtoConverter;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Reports the redundancy and the findings, and sends tests to the receivers of alerts. */
final class HealthAdministration {
    private final Supplier<RedundancyReport> redundancy;
    private final Supplier<List<Finding>> findings;
    private final BiFunction<String, Map<String, String>, List<String>> tester;

    HealthAdministration(
            Supplier<RedundancyReport> redundancy,
            Supplier<List<Finding>> findings,
            BiFunction<String, Map<String, String>, List<String>> tester) {
        this.redundancy = redundancy;
        this.findings = findings;
        this.tester = tester;
    }

    GetRedundancyResponse redundancy() {
        return RedundancyProtoConverter.message(redundancy.get());
    }

    ListFindingsResponse findings() {
        return ListFindingsResponse.newBuilder()
                .addAllFindings(findings.get().stream()
                        .map(RedundancyProtoConverter::message)
                        .toList())
                .build();
    }

    TestAlertsResponse testAlerts(TestAlertsRequest request) {
        return TestAlertsResponse.newBuilder()
                .addAllReceivers(tester.apply(request.getName(), request.getFieldsMap()))
                .build();
    }
}
