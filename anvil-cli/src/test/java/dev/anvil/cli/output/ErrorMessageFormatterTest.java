package dev.anvil.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class ErrorMessageFormatterTest {
    /** The message of grpc-java for the response of a web server, which includes its page. */
    @Test
    void proxyWithoutHttp2IsReportedAsTheCause() {
        Status status = Status.INTERNAL.withDescription("""
                HTTP status code 400
                invalid content-type: application/xml
                DATA-----------------------------
                <Error><Code>InvalidBucketName</Code></Error>""");
        assertThat(ErrorMessageFormatter.of(status.asRuntimeException()))
                .contains("does not support gRPC", "50051")
                .doesNotContain("<Error>");
    }

    @Test
    void addressIsSuspectedOnlyIfTheGatewayHasNotAnswered() {
        Status status = Status.UNAVAILABLE.withDescription("io exception");
        Metadata trailers = new Metadata();
        trailers.put(Metadata.Key.of("anvil-reason", Metadata.ASCII_STRING_MARSHALLER), "CATALOGUE_AWAY");

        assertThat(ErrorMessageFormatter.of(status.asRuntimeException())).contains("--endpoint");
        assertThat(ErrorMessageFormatter.of(status.asRuntimeException(trailers)))
                .contains("the gateway answers")
                .doesNotContain("--endpoint");
    }

    @Test
    void messageOfTheServerIsPrinted() {
        assertThat(ErrorMessageFormatter.of(
                        Status.NOT_FOUND.withDescription("no such bucket").asRuntimeException()))
                .isEqualTo("no such bucket");
        assertThat(ErrorMessageFormatter.of(new NoSuchFileException("cat.jpg"))).isEqualTo("file not found: cat.jpg");
    }

    @Test
    void gatewayWithoutAdministrationIsReportedAsTheCause() {
        Status status =
                Status.UNIMPLEMENTED.withDescription("Method not found: anvil.admin.v1.TenantAdmin/ListTenants");
        assertThat(ErrorMessageFormatter.of(status.asRuntimeException())).contains("ANVIL_ADMIN_API=true");
    }
}
