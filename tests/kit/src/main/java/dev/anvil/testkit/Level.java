package dev.anvil.testkit;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The command that runs a test. Each part of {@code anvil test --long} is a level of its own. */
public enum Level {
    RULES(
            "formatting, conventions, and the dependencies between modules and packages",
            "-Dmaven.test.skip=true",
            "-Danvil.rules"),
    QUICK("unit tests, the catalogue against PostgreSQL, and an instance with an S3 client"),
    CI("the other integration tests, attacks, the console, real programs, models, and each kind of fault"),

    MODELS(
            "long runs of the models and simulations",
            "-Danvil.interleavings=2000",
            "-Danvil.history.runs=30",
            "-Danvil.history.rounds=20",
            "-Danvil.linearizability.steps=2000",
            "-Danvil.simulation.runs=2000",
            "-Danvil.simulations=10"),
    DRIVES("drives that are faulty or full", "-Danvil.faulty-drives=true", "-Danvil.damage.rounds=5"),
    LOST_DRIVES("starts without each pair of drives", "-Danvil.lost-pairs=15"),
    DISKS("power failures, and as many dead disks as the store claims to survive", "-Danvil.disks.rounds=10"),
    TRANSFERS(
            "large objects, and uploads that are interrupted",
            "-Danvil.large-object-bytes=5368709120",
            "-Danvil.console.upload-bytes=2147483648",
            "-Danvil.disconnects=10000",
            "-Danvil.test.jvm="),
    DATABASES("databases that are full, fail over, or are restored"),
    BACKUPS("backups with their objects, and stores that start from them", "-Danvil.backups.rounds=6"),
    KILLS("processes that are killed under load", "-Danvil.linearizability.steps=2000"),
    NODES("nodes that join, leave and are cut off"),
    FAILOVERS("three joined machines, of which any one fails in any way", "-Danvil.failovers.minutes=120"),
    YEARS("five years of use, in which nothing may grow with the age of the store", "-Danvil.years.weeks=260"),
    REBALANCING("objects that move to new drives and nodes", "-Danvil.campaign.seconds=60"),
    OPERATIONS("the tasks of an operator, by the commands in the documents"),
    SITES("random changes, replication and regions", "-Danvil.campaign.seconds=180"),
    PROXIES(
            "proxies, the shared cache, monitoring and single sign-on",
            "-Danvil.proxy.upload-megabytes=2048",
            "-Danvil.hostile.seconds=300",
            "-Danvil.hostile.transports=NGINX,CADDY,CADDY_ONE_PORT",
            "-Danvil.test.jvm="),
    BROKERS("notifications to Kafka, NATS and RabbitMQ"),
    UPGRADES("rolling restarts, and an upgrade from an earlier version"),
    ATTACKS(
            "the fuzzer, and long attacks",
            "-Danvil.fuzz.seconds=480",
            "-Danvil.hostile.seconds=300",
            "-Danvil.hostile.transports=PLAIN,TLS"),
    CROWDS("thousands of idle, slow and simultaneous clients", "-Danvil.test.jvm="),
    LATENCY("the response times of tests that check only their answers before a merge"),
    APPLICATIONS("all real programs", "-Danvil.applications=all"),
    PACKAGES("the packages of a release, and its chart at an API server of Kubernetes"),
    IMAGES("the images of a release"),
    COMPOSE("the compose files"),
    PODS("both modes of the chart in Kubernetes, through the tasks of an operator"),

    BY_HAND("benchmarks and tools, which run only if they are named");

    /** The system property with the names of the levels that run, separated by commas. Without it all tests run. */
    public static final String PROPERTY = "anvil.levels";

    private final String content;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> options;

    Level(String content, String... options) {
        this.content = content;
        this.options = List.of(options);
    }

    public static List<Level> longParts() {
        return Arrays.stream(values()).filter(Level::isLong).toList();
    }

    /** The levels whose tests run in this JVM. */
    static List<Level> running() {
        String names = System.getProperty(PROPERTY);
        return names == null
                ? List.of(values())
                : Arrays.stream(names.split(",")).map(Level::named).toList();
    }

    public static Level named(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    public boolean isLong() {
        return this != RULES && this != QUICK && this != CI && this != BY_HAND;
    }

    public String content() {
        return content;
    }

    /**
     * The options for Maven, with which the tests of this level do more than by default. Long checks run one at a time,
     * because each of them uses the whole machine.
     */
    public List<String> options() {
        Stream<String> alone =
                isLong() ? Stream.of("-T1", "-Djunit.jupiter.execution.parallel.enabled=false") : Stream.empty();
        return Stream.concat(alone, options.stream()).toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
