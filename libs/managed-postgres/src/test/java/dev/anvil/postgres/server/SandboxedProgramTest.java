// SPDX-License-Identifier: Apache-2.0
package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.nativecode.Sandbox;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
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
            List<String> command =
                    new ArrayList<>(new Sandbox(shell, List.of(own), OptionalInt.of(server.getLocalPort()))
                            .command(root.resolve("classes")));
            command.addAll(List.of("/bin/bash", "-c", """
                    : > own/file && echo -n own > own/done
                    : > other && echo -n ,other >> own/done
                    read < secret && echo -n ,secret >> own/done
                    /bin/chmod 666 secret && echo -n ,permissions >> own/done
                    /bin/true && echo -n ,program >> own/done
                    : > /dev/udp/127.0.0.1/$0 && echo -n ,udp >> own/done
                    : > /dev/tcp/127.0.0.1/$0 && echo -n ,tcp >> own/done""", String.valueOf(server.getLocalPort())));

            new Tool(root, Map.of()).run(command).succeeded();
        }

        assertThat(own.resolve("done")).hasContent("own,tcp");
    }
}
