package dev.anvil.cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/**
 * The two versions of an upgrade, each as a folder with the command {@code anvil}. It leads from the last release,
 * which {@code tests/kit/prepare} builds and names with {@code -Danvil.previous=FOLDER}, to this build.
 *
 * <p>Until there is a release, it leads from this build to a synthetic next version: the same jars with an additional
 * migration for each database and a changed function. That needs no second build.
 */
record Upgrade(Path from, Path to) {
    /** Running services use this table in both databases all the time. */
    private static final String MIGRATION = "alter table bucket add column of_next_version text;";

    private static final String CHANGED_FUNCTION = """
            create or replace function feed_retention() returns interval immutable parallel safe
            return interval '8 days';
            """;

    /** @param folder receives the synthetic version */
    static Upgrade prepare(Path folder) throws IOException {
        String release = System.getProperty("anvil.previous");
        return release == null
                ? new Upgrade(Checkout.root(), createNextVersion(folder.resolve("next-version")))
                : new Upgrade(Path.of(release), Checkout.root());
    }

    private static Path createNextVersion(Path next) throws IOException {
        // The first command after a build unpacks the jars.
        new Tool(Checkout.root(), Map.of())
                .run(Checkout.anvil(), "up", "--version")
                .succeeded();
        Path app = Checkout.root().resolve("standalone/target/app");
        Files.createDirectories(next.resolve("lib"));
        Files.copy(app.resolve("standalone.jar"), next.resolve("standalone.jar"));
        Files.copy(Checkout.root().resolve("standalone/jvm-options"), next.resolve("jvm-options"));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(app.resolve("lib"))) {
            for (Path jar : jars) {
                Path copy = Files.copy(jar, next.resolve(app.relativize(jar)));
                if (jar.getFileName().toString().startsWith("metadata-service")) {
                    changeMigrations(copy);
                }
            }
        }
        Path command = Files.writeString(next.resolve("anvil"), """
                #!/bin/sh
                exec "$JAVA_HOME/bin/java" "@${0%/*}/jvm-options" -XX:+UseSerialGC $ANVIL_JAVA_OPTS -jar "${0%/*}/standalone.jar" "$@"
                """);
        Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwxr-xr-x"));
        return next;
    }

    private static void changeMigrations(Path jar) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            for (String database : List.of("global", "regional")) {
                Files.writeString(files.getPath("db", database, "V9999__next_version.sql"), MIGRATION);
            }
            Files.writeString(files.getPath("db/regional/R__feeds.sql"), CHANGED_FUNCTION, APPEND);
        }
    }

    /** Ensures that the databases have the changes of the synthetic version. Those since a release are not known. */
    void requireApplied(Suite suite) {
        if (!to.equals(Checkout.root())) {
            assertThat(query(suite, "GLOBAL_DATABASE_URL", "select count(of_next_version) from bucket"))
                    .isEqualTo("0");
            assertThat(query(
                            suite,
                            "REGIONAL_DATABASE_URL",
                            "select count(of_next_version), feed_retention() from bucket"))
                    .isEqualTo("0|8 days");
        }
    }

    private String query(Suite suite, String database, String sql) {
        return new Tool(to, Map.of())
                .run("psql", "-XAtc", sql, suite.value(database))
                .succeeded()
                .output()
                .strip();
    }
}
