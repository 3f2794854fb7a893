package dev.anvil.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Services do not depend on each other, libraries do not depend on services, and there are no cycles. */
@RunsIn(Level.RULES)
class ModulesTest {
    private static final DescribedPredicate<JavaClass> COMPOSITION_ROOTS = DescribedPredicate.describe(
            "composition roots",
            type -> type.getSimpleName().equals("AnvilCommand")
                    || type.getSimpleName().endsWith("Application")
                    || type.getSimpleName().endsWith("AutoConfiguration"));

    /** Classes of {@code standalone} that use the command line, and that only commands may use in turn. */
    private static final Set<String> PARTS_OF_COMMANDS =
            Set.of("EncryptionKeyPrompt", "StartManifest", "StartSeed", "StartFromBackup");

    @ParameterizedTest
    @EnumSource
    void modulesDependOnlyOnPermittedModules(Module module) {
        classes()
                .that(module.classes())
                .should()
                .onlyDependOnClassesThat(module.permittedDependencies())
                .because("dependencies lead from services to libraries to the model")
                .check(AnvilClasses.ALL);
    }

    /** Other classes of the library are public only because several of its packages use them. */
    @Test
    void managedPostgresIsUsedThroughItsEntryPoints() {
        String entryPoints = String.join(
                "|",
                "InstanceDatabases",
                "LocalCatalogue",
                "PreparedDatabases",
                "CatalogueRecovery",
                "CatalogueTakeover",
                "Backups",
                "BackupEnvironment",
                "BackupInfo",
                "DriveContents",
                "DatabaseMove",
                "PostgresServerUrl",
                "PostgresSession",
                "MetadataAdmission",
                "MetadataNodes",
                "MetadataRoleCheck");
        noClasses()
                .that(not(Module.POSTGRES.classes()))
                .should()
                .dependOnClassesThat(AnvilClasses.in("dev.anvil.postgres.*..")
                        .and(not(nameMatching(".*[.](" + entryPoints + ")([$].*)?"))))
                .because("only the library knows the order of the steps that keeps the catalogue safe (ADR 36)")
                .check(AnvilClasses.ALL);
    }

    @Test
    void onlyTheCommandsOfStandaloneUseTheCommandLine() {
        DescribedPredicate<JavaClass> commands = DescribedPredicate.describe("commands", ModulesTest::isCommand);
        noClasses()
                .that(Module.STANDALONE.classes().and(DescribedPredicate.not(commands)))
                .should()
                .dependOnClassesThat(Module.CLI
                        .classes()
                        .or(DescribedPredicate.describe(
                                "parts of commands", type -> PARTS_OF_COMMANDS.contains(type.getSimpleName()))))
                .because("the server must not depend on its client")
                .check(AnvilClasses.ALL);
    }

    private static boolean isCommand(JavaClass type) {
        return type.isAnnotatedWith("picocli.CommandLine$Command")
                || PARTS_OF_COMMANDS.contains(type.getSimpleName())
                || type.getEnclosingClass().filter(ModulesTest::isCommand).isPresent();
    }

    @Test
    void everyClassBelongsToAModule() {
        List<String> unassigned = AnvilClasses.ALL.stream()
                .filter(AnvilClasses.HAND_WRITTEN)
                .filter(type -> Arrays.stream(Module.values()).noneMatch(module -> module.contains(type)))
                .map(JavaClass::getName)
                .toList();
        assertThat(unassigned)
                .as("classes outside of all modules; add their module to %s", Module.class)
                .isEmpty();
    }

    @Test
    void packagesHaveNoCycles() {
        SlicesRuleDefinition.slices()
                .assignedFrom(new OnePerPackage())
                .should()
                .beFreeOfCycles()
                // Composition roots refer to all parts of their module, and may be in the package that these parts
                // share.
                .ignoreDependency(COMPOSITION_ROOTS, DescribedPredicate.alwaysTrue())
                .because("packages that depend on each other should be one package")
                .check(AnvilClasses.ALL.that(AnvilClasses.HAND_WRITTEN));
    }

    /** For example, {@code gateway.protocol.s3.object} belongs to the feature {@code gateway.protocol.s3}. */
    @ParameterizedTest
    @ValueSource(strings = {"dev.anvil.(*).(*)..", "dev.anvil.gateway.(*).(*).."})
    void featuresHaveNoCycles(String features) {
        SlicesRuleDefinition.slices()
                .matching(features)
                .should()
                .beFreeOfCycles()
                .ignoreDependency(COMPOSITION_ROOTS, DescribedPredicate.alwaysTrue())
                .because("a dependency between features should point in one direction")
                .check(AnvilClasses.ALL.that(AnvilClasses.HAND_WRITTEN));
    }

    @Test
    void contractsDependOnNoModule() {
        classes()
                .that(AnvilClasses.GENERATED_TYPES)
                .should()
                .onlyDependOnClassesThat(not(AnvilClasses.HAND_WRITTEN))
                .check(AnvilClasses.ALL);
    }

    private static final class OnePerPackage implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return SliceIdentifier.of(type.getPackageName());
        }

        @Override
        public String getDescription() {
            return "every package";
        }
    }
}
