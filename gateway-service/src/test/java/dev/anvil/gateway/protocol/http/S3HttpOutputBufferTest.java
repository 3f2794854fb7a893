package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.catalina.util.ServerInfo;
import org.junit.jupiter.api.Test;

class S3HttpOutputBufferTest {
    @Test
    void tomcatHasTheVersionThatWasReviewed() {
        assertThat(ServerInfo.getServerInfo())
                .as("follow docs/adr/0049-tomcats-output-buffer-is-replaced.md, and then enter the new version here")
                .isEqualTo("Apache Tomcat/11.0.27");
    }

    @Test
    void theProcessorAndItsResponseUseTheReplacement() {
        assertThat(new S3Http11Protocol().createProcessor())
                .extracting("outputBuffer", "response.outputBuffer")
                .hasOnlyElementsOfType(S3HttpOutputBuffer.class);
    }
}
