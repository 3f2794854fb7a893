package dev.anvil.gateway.backend.cluster;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * How this gateway is announced to the cluster. Set as {@code PUBLIC_GRPC_ADDR} and {@code ANVIL_ZONE}.
 *
 * @param listen HOST:PORT of the gRPC server
 * @param publicAddress HOST:PORT at which others reach it; blank for the address that it listens on
 */
@ConfigurationProperties("anvil")
record MembershipAnnouncementSettings(
        @Name("gateway.api-address") @DefaultValue("0.0.0.0:50051")
        String listen,

        @Name("gateway.public-address") @DefaultValue("") String publicAddress,
        @DefaultValue("") String zone) {}
