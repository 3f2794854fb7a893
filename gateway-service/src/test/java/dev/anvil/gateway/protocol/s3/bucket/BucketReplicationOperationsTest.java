package dev.anvil.gateway.protocol.s3.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.metadata.v1.ReplicationRules;
import dev.anvil.model.BucketName;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketReplicationOperationsTest {
    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createBucket() {
        gateway.send("PUT", "/photos");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource({
        "<Prefix>a&amp;b</Prefix>, a&b, true",
        "<Filter></Filter>, '', false",
        "<ID>one</ID><Priority>2</Priority><Filter><And><Prefix>a/</Prefix></And></Filter>, a/, false",
        "<Filter></Filter><DeleteMarkerReplication><Status>Enabled</Status></DeleteMarkerReplication>, '', true"
    })
    void ruleIsReturnedAsItWasSent(String elements, String prefix, boolean deleteMarkers) {
        assertThat(put(elements).status()).isEqualTo(200);

        assertThat(gateway.send("GET", "/photos?replication").text()).contains("<Role>any</Role>" + rule(elements));
        Bucket bucket = gateway.buckets.find(new BucketName("photos")).orElseThrow();
        ReplicationRules.Rule stored = Objects.requireNonNull(
                        gateway.metadata.replicationRules.get(IdBytesConverter.of(bucket.id())))
                .getRulesList()
                .getFirst();
        assertThat(stored.getPrefix()).isEqualTo(prefix);
        assertThat(stored.getDeleteMarkers()).isEqualTo(deleteMarkers);

        gateway.send("DELETE", "/photos?replication");
        assertThat(gateway.send("GET", "/photos?replication").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "<Filter><Prefx>a/</Prefx></Filter>, MalformedXML",
        "<Filter/><Prefix>a/</Prefix>, MalformedXML",
        "<Filter><Tag><Key>a</Key><Value>b</Value></Tag></Filter>, NotImplemented",
        "<ExistingObjectReplication><Status>Disabled</Status></ExistingObjectReplication>, NotImplemented"
    })
    void restrictionThatWouldHaveNoEffectIsRefused(String elements, String code) {
        assertThat(put(elements).code()).isEqualTo(code);
        assertThat(gateway.send("GET", "/photos?replication").status()).isEqualTo(404);
    }

    private Reply put(String elements) {
        return gateway.send(
                "PUT",
                "/photos?replication",
                "<ReplicationConfiguration><Role>any</Role>" + rule(elements) + "</ReplicationConfiguration>");
    }

    private static String rule(String elements) {
        return "<Rule>" + elements + "<Status>Enabled</Status>"
                + "<Destination><Bucket>arn:aws:s3:::site</Bucket></Destination></Rule>";
    }
}
