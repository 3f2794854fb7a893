package dev.anvil.cli.local;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.GetRedundancyRequest;
import dev.anvil.admin.v1.GetSpaceRequest;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.ListFindingsRequest;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.RedundancyProtoConverter;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;

/**
 * What a gateway reports about the whole store. The calls are made one after the other, so after a failure the later
 * parts are empty.
 */
record GatewayReport(
        Optional<ClusterView> view,
        List<Finding> findings,
        Optional<RedundancyReport> redundancy,
        Optional<SpaceDescription> space,
        Optional<RebalancingStatus> rebalancing,
        Optional<StatusRuntimeException> failure) {
    static final GatewayReport NONE = new GatewayReport(
            Optional.empty(), List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    static GatewayReport read(GatewayConnection server) {
        Optional<ClusterView> view = Optional.empty();
        List<Finding> findings = List.of();
        Optional<RedundancyReport> redundancy = Optional.empty();
        Optional<SpaceDescription> space = Optional.empty();
        try {
            view = view(server);
            // The findings come first, because the gateway also has them during an outage.
            List<Finding> earlier = findings(server);
            findings = earlier;
            redundancy = Optional.of(redundancy(server));
            findings = findings(server);
            if (!findings.equals(earlier)) {
                // The summary may be from before the change, and would then contradict the findings.
                redundancy = Optional.of(redundancy(server));
            }
            space = Optional.of(server.administration().health().getSpace(GetSpaceRequest.getDefaultInstance()));
            // The view comes from gossip, whereas this call needs the catalogue, as all objects do.
            RebalancingStatus rebalancing =
                    server.administration().tasks().getRebalancing(GetRebalancingRequest.getDefaultInstance());
            return new GatewayReport(view, findings, redundancy, space, Optional.of(rebalancing), Optional.empty());
        } catch (StatusRuntimeException e) {
            return new GatewayReport(view, findings, redundancy, space, Optional.empty(), Optional.of(e));
        }
    }

    /** Returns whether the gateway has answered a call. */
    boolean hasAnswered() {
        return view.isPresent() || !findings.isEmpty();
    }

    boolean hasTimedOut() {
        return failure.filter(e -> e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED)
                .isPresent();
    }

    /** A gateway serves without membership, and then has a finding about that. */
    private static Optional<ClusterView> view(GatewayConnection server) {
        try {
            return Optional.of(server.administration().nodes().getClusterView(GetViewRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            if (RefusalReasonTrailer.lacksMembership(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static List<Finding> findings(GatewayConnection server) {
        return server
                .administration()
                .health()
                .listFindings(ListFindingsRequest.getDefaultInstance())
                .getFindingsList()
                .stream()
                .map(RedundancyProtoConverter::finding)
                .toList();
    }

    private static RedundancyReport redundancy(GatewayConnection server) {
        return RedundancyProtoConverter.report(
                server.administration().health().getRedundancy(GetRedundancyRequest.getDefaultInstance()));
    }
}
