package dev.anvil.datafolder;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RunsIn(Level.CI)
class DataFolderOwnerTest {
    private static final int ROOT = 0;
    private static final int SERVICE = 10_001;
    private static final int PERSON = 1_000;

    private DataFolder folder;

    @BeforeEach
    void create(@TempDir Path parent) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files to other users");
        folder = new DataFolder(Files.createDirectory(parent.resolve("data")));
    }

    @Test
    void rootIsRefusedInTheFolderOfAService() throws IOException {
        give(folder.root(), SERVICE);
        // A file of root proves nothing, because the owner of the folder can move one there.
        Files.createFile(folder.lock());

        assertThat(DataFolderOwner.foreignFile(folder, ROOT)).contains(folder.root());
        assertThat(DataFolderOwner.foreignFile(folder, SERVICE)).isEmpty();
    }

    @Test
    void sharedVolumeBelongsToTheUserThatHasStartedAnInstanceInIt() throws IOException {
        give(folder.root(), PERSON);
        assertThat(DataFolderOwner.foreignFile(folder, SERVICE)).isEmpty();

        give(Files.createFile(folder.lock()), SERVICE);

        assertThat(DataFolderOwner.foreignFile(folder, SERVICE)).isEmpty();
        assertThat(DataFolderOwner.foreignFile(folder, PERSON)).contains(folder.lock());
    }

    @Test
    void linksOfOtherUsersAreRefused() throws IOException {
        Path link = give(Files.createSymbolicLink(folder.root().resolveSibling("link"), folder.root()), SERVICE);
        assertThat(DataFolderOwner.foreignFile(new DataFolder(link.resolve("new")), ROOT))
                .contains(link);
        Path linkOfRoot = Files.createSymbolicLink(link.resolveSibling("own"), link.getFileName());
        assertThat(DataFolderOwner.foreignFile(new DataFolder(linkOfRoot), ROOT))
                .contains(link);

        give(Files.createSymbolicLink(folder.log(), Path.of("elsewhere")), SERVICE);
        assertThat(DataFolderOwner.foreignFile(folder, ROOT)).contains(folder.log());
        assertThat(DataFolderOwner.foreignFile(folder, PERSON)).contains(folder.log());
        assertThat(DataFolderOwner.foreignFile(folder, SERVICE)).isEmpty();
    }

    private static Path give(Path file, int user) throws IOException {
        return Files.setAttribute(file, "unix:uid", user, NOFOLLOW_LINKS);
    }
}
