package dev.anvil.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.anvil.architecture.AnvilClasses.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cores do not depend on frameworks, and the code for objects does not depend on generated types. */
@RunsIn(Level.RULES)
class LayersTest {
    private static final DescribedPredicate<JavaClass> PUBLIC_CONTRACTS =
            JavaClass.Predicates.resideInAnyPackage("dev.anvil.api.v1", "dev.anvil.admin.v1");
    /** The code for objects, blobs and drives, which works with records that validate themselves (ADR 51). */
    private static final String[] WITH_RECORDS = {
        "dev.anvil.gateway.operation..",
        "dev.anvil.gateway.protocol.s3.object..",
        "dev.anvil.gateway.security.auth..",
        "dev.anvil.metadata.object..",
        "dev.anvil.metadata.multipart..",
        "dev.anvil.storage..",
        "dev.anvil.membership.."
    };

    private static final String[] FRAMEWORKS = {
        "org.springframework..",
        "jakarta..",
        "io.grpc..",
        "io.netty..",
        "com.google.protobuf..",
        "java.sql..",
        "javax.sql..",
        "org.postgresql..",
        "io.micrometer.."
    };

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev.anvil.model..",
                "dev.anvil.erasure..",
                "dev.anvil.checksum..",
                "dev.anvil.placement..",
                "dev.anvil.blob",
                "dev.anvil.catalogue",
                "dev.anvil.catalogue.attribute",
                "dev.anvil.catalogue.blob",
                "dev.anvil.catalogue.bucket",
                "dev.anvil.catalogue.lifecycle",
                "dev.anvil.catalogue.listing",
                "dev.anvil.catalogue.multipart",
                "dev.anvil.catalogue.redundancy",
                "dev.anvil.storage.engine..",
                "dev.anvil.membership.view..",
                "dev.anvil.membership.gossip..",
                "dev.anvil.runtime.membership",
                "dev.anvil.gateway.backend.catalogue..",
                "dev.anvil.s3..",
                "dev.anvil.signature..",
                "dev.anvil.select..",
                "dev.anvil.gc.blob.."
            })
    void coresDoNotDependOnFrameworks(String core) {
        noClasses()
                .that(in(core))
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(FRAMEWORKS)
                        .or(AnvilClasses.GENERATED_TYPES)
                        .as("frameworks or generated types"))
                .because("cores are tested without starting a framework")
                .check(AnvilClasses.ALL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev.anvil.model..",
                "dev.anvil.nativecode..",
                "dev.anvil.erasure..",
                "dev.anvil.checksum..",
                "dev.anvil.placement..",
                "dev.anvil.failover"
            })
    void baseLibrariesUseNoFramework(String library) {
        classes()
                .that(in(library))
                .should()
                .onlyDependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                                "java..",
                                "javax.crypto..",
                                "org.jspecify..",
                                "org.slf4j..",
                                "com.dynatrace.hash4j..",
                                "dev.anvil..",
                                "")
                        .as("the JDK, annotations, logging and hash functions"))
                .check(AnvilClasses.ALL);
    }

    @Test
    void objectsAndBlobsAreRecords() {
        noClasses()
                .that(in(WITH_RECORDS))
                .and(not(in("..rpc..", "..peer..")))
                .should()
                .dependOnClassesThat(AnvilClasses.GENERATED_TYPES)
                .because("a message accepts any value, and a missing field looks like an empty one")
                .check(AnvilClasses.ALL);
    }

    @Test
    void onlyServicesUseInternalContracts() {
        noClasses()
                .that(AnvilClasses.HAND_WRITTEN)
                .and(not(in(
                        "..rpc..",
                        "..peer..",
                        "dev.anvil.catalogue..",
                        "dev.anvil.gateway..",
                        "dev.anvil.metadata..",
                        "dev.anvil.gc..")))
                .should()
                .dependOnClassesThat(AnvilClasses.GENERATED_TYPES.and(not(PUBLIC_CONTRACTS)))
                .because("a change of an internal contract must not affect the clients")
                .check(AnvilClasses.ALL);
    }

    /** A release freezes the public contracts, and with them everything that they import. */
    @Test
    void publicContractsUseNoInternalMessage() {
        noClasses()
                .that(PUBLIC_CONTRACTS)
                .should()
                .dependOnClassesThat(AnvilClasses.GENERATED_TYPES.and(not(PUBLIC_CONTRACTS)))
                .check(AnvilClasses.ALL);
    }

    @Test
    void foldersOfTheGatewayUseOnlyThoseBelowThem() {
        String[] layers = Stream.of("admin", "protocol", "peer", "background", "operation", "security", "backend")
                .map(name -> "dev.anvil.gateway." + name + "..")
                .toArray(String[]::new);
        classes()
                .that(in("dev.anvil.gateway.*.."))
                .should()
                .resideInAnyPackage(layers)
                .check(AnvilClasses.ALL);
        for (int layer = 1; layer < layers.length; layer++) {
            noClasses()
                    .that(in(layers[layer]))
                    .should()
                    .dependOnClassesThat(in(Arrays.copyOf(layers, layer)))
                    .check(AnvilClasses.ALL);
        }
    }

    @Test
    void protocolsDoNotCommitByThemselves() {
        Set<String> commits = Set.of(
                "ObjectCatalogue.commit",
                "ObjectCatalogue.copy",
                "ObjectCatalogue.delete",
                "ObjectCatalogue.deleteAll",
                "ObjectCatalogue.mergeReplica",
                "UploadCatalogue.create",
                "UploadCatalogue.commitPart",
                "UploadCatalogue.complete",
                "StagingBucketCatalogue.publish",
                "BlobWriter.write",
                "BlobWriter.discard",
                "QuotaGuard.admit");
        Map<String, Set<String>> callers = new HashMap<>();
        for (JavaClass type : AnvilClasses.ALL.that(in("dev.anvil.gateway.."))) {
            for (JavaAccess<?> access : type.getAccessesFromSelf()) {
                String target = access.getTargetOwner().getSimpleName() + "." + access.getName();
                if (commits.contains(target)) {
                    callers.computeIfAbsent(target, _ -> new HashSet<>()).add(type.getPackageName());
                }
            }
        }
        assertThat(callers)
                .as("only the operations create and delete objects, so that no protocol can omit a rule")
                .containsOnlyKeys(commits)
                .allSatisfy((method, packages) -> assertThat(packages)
                        .as("callers of %s", method)
                        .containsExactly("dev.anvil.gateway.operation.object"));
    }

    @Test
    void onlyTheMetadataServiceUsesSql() {
        noClasses()
                .that(AnvilClasses.HAND_WRITTEN)
                .and(not(in(
                        "dev.anvil.metadata..",
                        "dev.anvil.postgres..",
                        "dev.anvil.standalone.backup",
                        "dev.anvil.standalone.rotation",
                        "dev.anvil.runtime.database",
                        "dev.anvil.runtime.setting..")))
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                                "java.sql..",
                                "javax.sql..",
                                "org.postgresql..",
                                "org.springframework.jdbc..",
                                "org.flywaydb..")
                        // The log recognizes an outage by its exception.
                        .and(not(JavaClass.Predicates.simpleNameEndingWith("Exception")
                                .and(JavaClass.Predicates.resideInAPackage("java.sql"))
                                .or(JavaClass.Predicates.assignableTo(SQLException.class)))))
                .because("only the metadata service owns a schema")
                .check(AnvilClasses.ALL);
    }

    @Test
    void transactionsAreExplicit() {
        noClasses()
                .that(AnvilClasses.HAND_WRITTEN)
                .should()
                .dependOnClassesThat(JavaClass.Predicates.simpleName("Transactional"))
                .because("the services create no proxies, so the annotation would have no effect (ADR 57)")
                .check(AnvilClasses.ALL);
    }

    @Test
    void noClassUsesReactiveStreams() {
        noClasses()
                .that(AnvilClasses.HAND_WRITTEN)
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                        "reactor..", "io.reactivex..", "java.util.concurrent.Flow..", "org.reactivestreams.."))
                .because("virtual threads permit blocking code, which is easier to read")
                .check(AnvilClasses.ALL);
    }
}
