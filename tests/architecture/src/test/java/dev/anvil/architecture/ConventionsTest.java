package dev.anvil.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static dev.anvil.architecture.AnvilClasses.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Condition;

/** Conventions for production code. */
@RunsIn(Level.RULES)
class ConventionsTest {
    private static final int MAX_COLUMNS = 120;

    /** The formatter does not break string literals. */
    private static final Pattern LONG_LITERAL = Pattern.compile("\"(?:[^\"\\\\]|\\\\.){60,}+\"");

    private static final Pattern JAVA_FILE = Pattern.compile("`([\\w/-]+\\.java)`");

    /** Caches and queues without a {@code MemoryAccount}, with the reason. */
    private static final Map<String, String> WITHOUT_ACCOUNT = Map.ofEntries(
            Map.entry(
                    "DriveOpener",
                    "the indexes of the drives grow with the stored shards, and have a limit of their own"),
            Map.entry("UserRateLimiter", "two numbers for each user"),
            Map.entry("QuotaGuard", "two numbers for each bucket"),
            Map.entry("PlacementSampler", "two numbers for each drive of a sample, and 25,000 drives at most"),
            Map.entry("PasswordAttemptLimit", "a number for each hash of a name"),
            Map.entry("SharedPolls", "1,000 cursors; pages with events have the account feed-pages"),
            Map.entry("TokenSignatureVerifier", "50 documents of at most 64 KiB"),
            Map.entry("Replicator", "targets that administrators define"),
            Map.entry("TargetClients", "targets that administrators define"),
            Map.entry("DigestThread", "included in the memory of a request"),
            Map.entry("BodyBufferPool", "its configuration opens the account idle-body-buffers"),
            Map.entry("TlsChannel", "a pool of 64 buffers for one record each"),
            Map.entry("ContentPipe", "included in the memory of a request"),
            Map.entry("GrpcUploadInputStream", "included in the memory of a request"),
            Map.entry("GrpcShardDamageReporter", "ids of shards"),
            Map.entry("DriveIoExecutor", "work for calls of other services"));

    @Test
    void everyPackageIsNullMarked() {
        Set<String> marked = AnvilClasses.ALL.stream()
                .filter(type -> type.getSimpleName().equals("package-info"))
                .filter(type -> type.isAnnotatedWith(NullMarked.class))
                .map(JavaClass::getPackageName)
                .collect(Collectors.toSet());
        Set<String> packages = AnvilClasses.ALL.stream()
                .filter(AnvilClasses.HAND_WRITTEN)
                .map(JavaClass::getPackageName)
                .collect(Collectors.toSet());
        assertThat(packages).isNotEmpty();
        assertThat(marked).as("packages with @NullMarked").containsAll(packages);
    }

    @Test
    void namesOfGrpcServicesEndWithService() {
        classes()
                .that(AnvilClasses.HAND_WRITTEN)
                .and()
                .areAssignableTo("io.grpc.BindableService")
                .should()
                .haveSimpleNameEndingWith("Service")
                .because("GrpcServicesTest finds them by this word")
                .check(AnvilClasses.ALL);
    }

    @Test
    void namesAreMeaningful() {
        noClasses()
                .that(AnvilClasses.HAND_WRITTEN)
                .should()
                .haveNameMatching(".*(Utils?|Helpers?|Manager|Impl)(\\$.*)?")
                .orShould()
                .resideInAnyPackage("..util..", "..utils..", "..common..", "..misc..", "..helper..", "..impl..")
                .because("a name says what the class or package contains")
                .check(AnvilClasses.ALL);
    }

    @Test
    void aNameBelongsToOneClass() {
        Map<String, List<String>> packagesByName = AnvilClasses.ALL.stream()
                .filter(AnvilClasses.HAND_WRITTEN)
                .filter(type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(
                        JavaClass::getSimpleName, Collectors.mapping(JavaClass::getPackageName, Collectors.toList())));
        assertThat(packagesByName.entrySet())
                .filteredOn(name -> name.getValue().size() > 1)
                .as("classes with the same name; a search for a name should find one concept")
                .isEmpty();
    }

    @Test
    void dependenciesAreInjectedThroughConstructors() {
        noFields()
                .that()
                .areDeclaredInClassesThat(AnvilClasses.HAND_WRITTEN)
                .should()
                .beAnnotatedWith("org.springframework.beans.factory.annotation.Autowired")
                .orShould()
                .beAnnotatedWith("org.springframework.beans.factory.annotation.Value")
                .orShould()
                .beAnnotatedWith("jakarta.inject.Inject")
                .orShould()
                .beAnnotatedWith("jakarta.annotation.Resource")
                .check(AnvilClasses.ALL);
    }

    @Test
    void settingsAreRecords() {
        noClasses()
                .that(AnvilClasses.HAND_WRITTEN)
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("org.springframework.beans.factory.annotation.Value")
                .because("a setting is a component of one validated record for its feature")
                .check(AnvilClasses.ALL);
    }

    /** {@code anvil up} uses generated contexts only if the settings of these conditions have their defaults. */
    @Test
    void settingsThatChangeBeansAreKnownToAotContexts() {
        Set<String> conditions = AnvilClasses.ALL.stream()
                .filter(type -> type.isAssignableTo(Condition.class)
                        || Stream.concat(Stream.of(type), type.getMethods().stream())
                                .anyMatch(ConventionsTest::dependsOnASetting))
                .map(JavaClass::getSimpleName)
                .collect(Collectors.toSet());
        assertThat(conditions)
                .as("classes with conditions on settings: add new settings to AotContexts, and the class to this list")
                .containsExactlyInAnyOrder(
                        "AdminServices",
                        "ClusterTlsAutoConfiguration",
                        "CollectorConfigured",
                        "DriveConfiguration",
                        "GlobalUrlSet",
                        "MinioAdminConfiguration",
                        "OnDatabaseUrlCondition",
                        "SharedCacheEnabledCondition",
                        "RegionalUrlSet",
                        "ServicePortAutoConfiguration",
                        "ServiceRuntimeAutoConfiguration");
    }

    private static boolean dependsOnASetting(HasAnnotations<?> element) {
        return Stream.of(ConditionalOnProperty.class, ConditionalOnBooleanProperty.class, ConditionalOnExpression.class)
                .anyMatch(element::isAnnotatedWith);
    }

    @Test
    void clocksAreInjected() {
        noClasses()
                .that(AnvilClasses.HAND_WRITTEN)
                .and(not(in(
                        "dev.anvil.runtime",
                        // The application class, which defines the clock as a bean.
                        "dev.anvil.console",
                        // Logging is set up before the context has beans.
                        "dev.anvil.runtime.log",
                        // So are the keys, and the clock only spaces the log lines of the wait for them.
                        "dev.anvil.runtime.vault",
                        // The packages in which a library uses the network.
                        "dev.anvil.libp2p.host",
                        "dev.anvil.libp2p.gossip",
                        "dev.anvil.cli..",
                        "dev.anvil.client..",
                        "dev.anvil.postgres..",
                        "dev.anvil.standalone..")))
                .should()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Clock.class, "systemUTC")
                .orShould()
                .callMethod(InstantSource.class, "system")
                .because("tests must control the time to reproduce a failure")
                .check(AnvilClasses.ALL);
    }

    /** Clients decide about the size of cached and queued values, so a limit of their number is not sufficient. */
    @Test
    void memoryForClientsBelongsToAnAccount() {
        noClasses()
                .that(AnvilClasses.HAND_WRITTEN)
                .and(in("dev.anvil.gateway..", "dev.anvil.metadata..", "dev.anvil.storage..", "dev.anvil.membership.."))
                .and(not(describe("exceptions", type -> WITHOUT_ACCOUNT.containsKey(type.getSimpleName()))))
                .should()
                .callMethod(Caffeine.class, "maximumSize", long.class)
                .orShould()
                .callMethod(Caffeine.class, "maximumWeight", long.class)
                .orShould()
                .callMethod(Runtime.class, "maxMemory")
                .orShould()
                .callConstructorWhere(target(owner(assignableTo(BlockingQueue.class))))
                .because("MemoryAccount.cache limits the memory, and the MemoryBudget includes it")
                .check(AnvilClasses.ALL);
    }

    /** The gateway measures all other responses, and takes permits for their size. */
    @Test
    void onlyTheContentOfObjectsIsStreamed() {
        Set<String> streaming =
                AnvilClasses.ALL.get("dev.anvil.gateway.protocol.s3.S3Response").getMethodCallsToSelf().stream()
                        .filter(call -> call.getName().equals("stream"))
                        .map(call -> call.getOriginOwner().getSimpleName())
                        .collect(Collectors.toSet());
        assertThat(streaming)
                .as("classes that call S3Response.stream; use xml, text or document for data that is in memory")
                .containsExactlyInAnyOrder(
                        "ListenOperation",
                        "ObjectReadOperations",
                        "SelectObjectContentOperation",
                        "ForwardedResponseConverter");
    }

    @Test
    void linesHaveAtMost120Columns() {
        Path root = Checkout.root();
        assertThat(Sources.all().stream().flatMap(file -> longLines(root, file)))
                .isEmpty();
    }

    @Test
    void javaFilesInTheRecipesExist() throws IOException {
        List<Path> sources = Sources.all();
        assertThat(JAVA_FILE
                        .matcher(Files.readString(Checkout.root().resolve("docs/development/recipes.md")))
                        .results()
                        .map(match -> match.group(1)))
                .isNotEmpty()
                .allSatisfy(named -> assertThat(sources.stream().anyMatch(file -> file.endsWith(named)))
                        .as(named)
                        .isTrue());
    }

    private static Stream<String> longLines(Path root, Path file) {
        List<String> found = new ArrayList<>();
        boolean inTextBlock = false;
        int number = 0;
        for (String line : read(file)) {
            number++;
            boolean delimiter = line.contains("\"\"\"");
            boolean indivisible = inTextBlock
                    || delimiter
                    || line.startsWith("import ")
                    || LONG_LITERAL.matcher(line).find();
            if (line.codePointCount(0, line.length()) > MAX_COLUMNS && !indivisible) {
                found.add(root.relativize(file) + ":" + number);
            }
            inTextBlock ^= delimiter && line.split("\"\"\"", -1).length % 2 == 0;
        }
        return found.stream();
    }

    private static List<String> read(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
