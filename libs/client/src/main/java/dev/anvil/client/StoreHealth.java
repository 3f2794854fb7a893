package dev.anvil.client;

import dev.anvil.admin.v1.GetRedundancyRequest;
import dev.anvil.admin.v1.GetSpaceRequest;
import dev.anvil.admin.v1.ListFindingsRequest;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.RedundancyProtoConverter;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;

/** Asks a gateway how the store is. A gateway that does not answer is a finding too, and not an exception. */
public final class StoreHealth {
    private StoreHealth() {}

    /** Returns which failures the store survives now. */
    public static RedundancyReport redundancy(AdminClient server) {
        try {
            return RedundancyProtoConverter.report(
                    server.health().getRedundancy(GetRedundancyRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            return switch (e.getStatus().getCode()) {
                case UNAVAILABLE, DEADLINE_EXCEEDED -> RedundancyReport.unknown(null, "The store does not answer.");
                default -> throw e;
            };
        }
    }

    /** Returns empty if the store does not answer, which the findings report. */
    public static Optional<SpaceDescription> space(AdminClient server) {
        try {
            return Optional.of(server.health().getSpace(GetSpaceRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            return switch (e.getStatus().getCode()) {
                case UNAVAILABLE, DEADLINE_EXCEEDED -> Optional.empty();
                default -> throw e;
            };
        }
    }

    /** Returns all problems and notices of the region, the most urgent first. */
    public static List<Finding> findings(AdminClient server) {
        try {
            return server.health().listFindings(ListFindingsRequest.getDefaultInstance()).getFindingsList().stream()
                    .map(RedundancyProtoConverter::finding)
                    .toList();
        } catch (StatusRuntimeException e) {
            return switch (e.getStatus().getCode()) {
                case UNAVAILABLE, DEADLINE_EXCEEDED ->
                    RedundancyReport.unknown(null, "The store does not answer.").findings();
                default -> throw e;
            };
        }
    }
}
