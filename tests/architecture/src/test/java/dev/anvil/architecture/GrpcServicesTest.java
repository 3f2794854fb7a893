package dev.anvil.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.grpc.BindableService;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The compiler refuses a method that does not match the contract. It accepts a missing one, because the generated base
 * classes have default methods that answer {@code UNIMPLEMENTED}.
 */
class GrpcServicesTest {
    private static final Map<String, List<String>> NOT_OVERRIDDEN = Map.of(
            // Gateways build this response from the pages of HistoryCatalogueService.
            "BucketHistoryService", List.of("find"));

    /** Its table of methods also serves HTTP. gRPC refuses to bind it if the table is incomplete. */
    private static final String WITH_TABLE = "HistoryGrpcService";

    static Stream<Class<?>> services() {
        return new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .withImportOption(location -> location.contains("Service.class"))
                        .importPackages("dev.anvil")
                        .stream()
                        .<Class<?>>map(JavaClass::reflect)
                        .filter(BindableService.class::isAssignableFrom)
                        .filter(service -> !service.getSimpleName().equals(WITH_TABLE));
    }

    @ParameterizedTest
    @MethodSource("services")
    void aServiceOverridesEveryMethodOfItsContract(Class<?> service) {
        assertThat(service.getMethods())
                .filteredOn(method -> method.getDeclaringClass().getSimpleName().equals("AsyncService"))
                .extracting(Method::getName)
                .as("the methods that %s lacks", service.getSimpleName())
                .containsExactlyInAnyOrderElementsOf(NOT_OVERRIDDEN.getOrDefault(service.getSimpleName(), List.of()));
    }
}
