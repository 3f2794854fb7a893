package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs the commands of the README exactly as they are written. */
@RunsIn(Level.CI)
class ReadmeIT {
    private static final Pattern COMMANDS = Pattern.compile("```bash\n(.*?)```", Pattern.DOTALL);
    private static final Pattern SIGN_IN_LINK = Pattern.compile("((http://[^/\\s]+)/sign-in/link)\\?(key=\\w+)");
    private static final String FIRST_BUCKET = "## First bucket";

    @TempDir
    Path folder;

    @Test
    void commandsForTheFirstBucketWork() throws IOException {
        assumeTrue(Tool.isInstalled("aws"), "the AWS CLI is not installed (apt-get install awscli)");
        Files.createSymbolicLink(folder.resolve("anvil"), Path.of(Repository.anvil()));
        List<String> commands = commandsOf(Files.readString(Repository.root().resolve("README.md")));
        assertThat(commands).hasSizeGreaterThanOrEqualTo(2);
        try (Suite suite = AllInOne.up(folder.resolve("anvil-data"), Map.of())) {
            assertThat(suite.value("ANVIL_S3_ENDPOINT")).startsWith("http://");
            Tool shell = new Tool(folder, Map.of("HOME", folder.toString(), "AWS_EC2_METADATA_DISABLED", "true"));
            StringBuilder output = new StringBuilder();
            for (String block : commands) {
                output.append(shell.run("bash", "-euo", "pipefail", "-c", block)
                        .succeeded()
                        .output());
            }
            assertThat(output)
                    .as("the bucket is created, the object is returned, and the status shows the scheme")
                    .contains("make_bucket: first", "hello", "4+2");
        }
    }

    /** Reads the link as a user would, from the output of {@code anvil up}. */
    @Test
    void printedLinkSignsInToTheConsole() throws IOException, InterruptedException {
        Path data = folder.resolve("with-console");
        try (Suite suite = AllInOne.up(data, Map.of(), "--console", "127.0.0.1:" + Repository.freePort());
                S3Client s3 = suite.client();
                HttpClient browser = HttpClient.newBuilder()
                        .cookieHandler(new CookieManager())
                        .followRedirects(HttpClient.Redirect.NORMAL)
                        .build()) {
            s3.createBucket(create -> create.bucket("seen-in-the-console"));
            Path output = data.resolve("up.out");
            Waiting.until(
                    "anvil up prints a link when the console answers",
                    Duration.ofMinutes(1),
                    () -> linkIn(output).find());
            Matcher link = linkIn(output);
            assertThat(link.find()).isTrue();
            HttpRequest signIn = HttpRequest.newBuilder(URI.create(link.group(1)))
                    .headers("Origin", link.group(2), "Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(link.group(3)))
                    .build();
            assertThat(browser.send(signIn, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("seen-in-the-console");
        }
    }

    private static Matcher linkIn(Path output) {
        try {
            return SIGN_IN_LINK.matcher(Files.readString(output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> commandsOf(String readme) {
        int start = readme.indexOf(FIRST_BUCKET);
        assertThat(start).as("the README has a section '%s'", FIRST_BUCKET).isNotNegative();
        int end = readme.indexOf("\n## ", start + FIRST_BUCKET.length());
        List<String> blocks = new ArrayList<>();
        Matcher matcher = COMMANDS.matcher(readme.substring(start, end));
        while (matcher.find()) {
            blocks.add(matcher.group(1));
        }
        return blocks;
    }
}
