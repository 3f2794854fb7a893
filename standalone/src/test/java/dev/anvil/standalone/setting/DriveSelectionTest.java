package dev.anvil.standalone.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.DriveList;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.storage.engine.Superblock;
import dev.anvil.storage.engine.SuperblockStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class DriveSelectionTest {
    private final NodeId node = NodeId.create();

    @TempDir
    private Path root;

    private DataFolder data;

    @BeforeEach
    void createFolders() throws IOException {
        data = new DataFolder(Files.createDirectory(root.resolve("data")));
        for (Path disk : paths("d1", "d2", "d3", "d4")) {
            Files.createDirectories(disk.resolve("lost+found"));
        }
    }

    @Test
    void pathsAreAPatternAListOrSeveralArguments() {
        assertThat(List.of(select("@/d{1...3}"), select("@/d1,@/d{2..3}"), select("@/d1 @/d2 @/d3")))
                .containsOnly(paths("d1", "d2", "d3"));
        assertThat(DriveList.expand("/d{09...10}")).containsExactly(Path.of("/d09"), Path.of("/d10"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "@/d{3...1} | lower number first",
                "@/d{1...999999}{1...999999} | 1 to 128",
                "@/d2,@/d2/ | named twice",
                "@/d2,@/link | same folder",
                "@/missing | not a folder",
                "@/d3 | d3 is not empty",
                "@/d4 | another store",
                "@/d1/lost+found | inside the drive",
                "@ | contains the data folder",
                "7 | give the paths"
            })
    void badPathsAreNamedAndChangeNothing(String option, String message) throws IOException {
        use("d1");
        Files.createSymbolicLink(root.resolve("link"), root.resolve("d2"));
        Files.createFile(root.resolve("d3/letter.txt"));
        SuperblockStore.in(root.resolve("d4")).write(Superblock.create(NodeId.create()));
        List<Path> before = files();

        assertThatThrownBy(() -> select(option))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining(message);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void lastDriveIsNotForgottenWithItsFolder() throws IOException {
        Files.createDirectories(data.drives(3).get(1));
        Files.writeString(data.drivesUsed(), "3\n");

        assertThat(DriveSelection.read(data, Optional.empty(), false).folders()).isEqualTo(data.drives(3));
    }

    @Test
    void mountPointWithoutItsDiskIsRefused() throws IOException {
        // A link to another file system stands for a mounted disk.
        Files.createSymbolicLink(root.resolve("mounted"), Path.of("/dev"));
        assertThatThrownBy(() -> select("@/d1,@/mounted")).hasMessageContaining("d1 has no disk of its own");
    }

    @Test
    void drivesAreFoundAtNewPaths() throws IOException {
        use("d1", "d2", "d3");
        Files.move(root.resolve("d1"), root.resolve("e2"));
        Files.move(root.resolve("d2"), root.resolve("e1"));
        assertThat(select("@/e{1...2}")).isEqualTo(paths("e1", "e2", "d3"));
    }

    @Test
    void unchangedOptionKeepsAdditionsAndRemovals() throws IOException {
        use("d1", "d2");
        data.remember(new DriveList(node.toString(), paths("d1", "added-and-dead"), Set.of(), Set.copyOf(paths("d2"))));
        assertThat(select("@/d{1...2}")).isEqualTo(paths("d1", "added-and-dead"));
    }

    @Test
    void unchangedNumberKeepsARemoval() throws IOException {
        List<Path> three = data.drives(3);
        data.remember(new DriveList("", three.subList(1, 3), Set.of(), Set.of(three.getFirst())));
        assertThat(select("3")).isEqualTo(three.subList(1, 3));
        assertThat(select("4")).isEqualTo(data.drives(4).subList(1, 4));
    }

    @Test
    void foreignDiskInTheFirstPlaceDoesNotDetermineTheNode() throws IOException {
        use("d1", "d2");
        SuperblockStore.in(root.resolve("d1")).write(Superblock.create(NodeId.create()));
        assertThat(select("@/d{1...2}")).isEqualTo(paths("d2", "d1"));
    }

    private void use(String... names) throws IOException {
        for (Path disk : paths(names)) {
            SuperblockStore.in(disk).write(Superblock.create(node));
        }
        data.remember(new DriveList(node.toString(), paths(names), Set.of(), Set.of()));
    }

    /** The sign @ stands for the folder of the test. */
    private List<Path> select(String option) {
        String arguments = ("--drives " + option + " --data @/data").replace("@", root.toString());
        return UpSettings.read(CommandLine.populateCommand(new UpOptions(), arguments.split(" ")), Map.of())
                .drives()
                .folders();
    }

    private List<Path> paths(String... names) {
        return Stream.of(names).map(root::resolve).toList();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.sorted().toList();
        }
    }
}
