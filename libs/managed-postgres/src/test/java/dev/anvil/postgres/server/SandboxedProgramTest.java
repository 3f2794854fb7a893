package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.nativecode.Sandbox;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxedProgramTest {
    @TempDir
    private Path root;

    @Test
    void aProgramReachesOnlyItsOwnFilesAndPort() throws IOException {
        assumeTrue(Sandbox.isAvailable(), "the kernel has no Landlock");
        Path own = Files.createDirectory(root.resolve("own"));
        Files.writeString(root.resolve("secret"), "key\n");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<Path> shell = Stream.of("/lib", "/lib64", "/bin/bash", "/bin/chmod")
                    .map(Path::of)
                    .toList();
            List<String> command = new ArrayList<>(
                    new Sandbox(shell, List.of(own), List.of(server.getLocalPort())).command(root.resolve("classes")));
            command.addAll(List.of("/bin/bash", "-c", """
                    : > own/file && echo -n own > own/done
                    : > other && echo -n ,other >> own/done
                    read < secret && echo -n ,secret >> own/done
                    /bin/chmod 777 secret
                    /bin/true && echo -n ,program >> own/done
                    : > /dev/udp/127.0.0.1/$0 && echo -n ,udp >> own/done
                    : > /dev/tcp/127.0.0.1/$0 && echo -n ,tcp >> own/done""", String.valueOf(server.getLocalPort())));

            new Tool(root, Map.of()).run(command).succeeded();
        }

        assertThat(own.resolve("done")).hasContent("own,tcp");
        assertThat(Files.isExecutable(root.resolve("secret"))).isFalse();
    }

    /** Landlock alone would allow {@code listen} without {@code bind}, on a port that the kernel chooses. */
    @RunsIn(Level.CI)
    @Test
    void aProgramWithoutPortsOnlyAcceptsOnUnixSockets() throws IOException {
        assumeTrue(Sandbox.isAvailable(), "the kernel has no Landlock");
        Path own = Files.createDirectory(root.resolve("own"));
        List<String> command = new ArrayList<>(
                new Sandbox(List.of(Path.of("/")), List.of(own), List.of()).command(root.resolve("classes")));
        command.addAll(List.of("/usr/bin/perl", "-MSocket", "-e", """
                open(DONE, '>own/done');
                $address = sockaddr_un('own/socket');
                socket(OWN, AF_UNIX, SOCK_STREAM, 0) && bind(OWN, $address) && listen(OWN, 1) && print DONE 'own';
                socket(OUT, AF_UNIX, SOCK_STREAM, 0) && connect(OUT, $address) && print DONE ',connect';
                socket(TCP, AF_INET, SOCK_STREAM, 0) && listen(TCP, 1) && print DONE ',tcp';"""));

        new Tool(root, Map.of()).run(command).succeeded();

        assertThat(own.resolve("done")).hasContent("own");
    }
}
