package dev.anvil.libp2p.interop;

import dev.anvil.libp2p.address.Multiaddr;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A process with a js-libp2p host. */
final class JsNode implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration INSTALLATION = Duration.ofMinutes(5);
    private static final Path SOURCE = Path.of("src/interop");
    private static final Path FOLDER = Path.of("target/interop");

    private final Process process;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final Writer commands;
    private final Multiaddr address;

    JsNode() throws IOException, InterruptedException {
        process = new ProcessBuilder("node", "node.mjs")
                .directory(FOLDER.toFile())
                .redirectError(FOLDER.resolve("node.log").toFile())
                .start();
        commands = process.outputWriter(StandardCharsets.UTF_8);
        Thread.ofVirtual().start(this::read);
        address = Multiaddr.parse(await("LISTENS"));
    }

    /**
     * Installs the packages of the lock file. "npm ci" is not used, because it fails if a registry lacks the binaries
     * of another platform. The process does not inherit the streams of this JVM: Node.js would make them non-blocking,
     * and this JVM could not read from its parent any more.
     */
    static void install() throws IOException, InterruptedException {
        Files.createDirectories(FOLDER);
        for (String file : List.of("package.json", "package-lock.json", "node.mjs")) {
            Files.copy(SOURCE.resolve(file), FOLDER.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        Path log = FOLDER.resolve("npm.log");
        Process npm = new ProcessBuilder("npm", "install", "--no-audit", "--no-fund")
                .directory(FOLDER.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!npm.waitFor(INSTALLATION) || npm.exitValue() != 0) {
            npm.destroyForcibly();
            throw new IOException("npm install failed: " + Files.readString(log));
        }
    }

    private void read() {
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            reader.lines().forEach(line -> {
                System.out.println("js: " + line);
                lines.add(line);
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the next line that starts with this word and returns the rest of it. Skips other lines. */
    String await(String word) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            String line = lines.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (line == null) {
                throw new AssertionError("js-libp2p did not print " + word + " within " + TIMEOUT);
            }
            if (line.equals(word)) {
                return "";
            }
            if (line.startsWith(word + " ")) {
                return line.substring(word.length() + 1);
            }
        }
    }

    void say(String command) throws IOException {
        commands.write(command + "\n");
        commands.flush();
    }

    Multiaddr address() {
        return address;
    }

    @Override
    public void close() throws IOException {
        process.destroy();
    }
}
