package dev.anvil.console.object;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamesTest {
    @Test
    void folderPageLinksToAllParentFolders() {
        assertThat(new Folder("photos", "2026/summer/").crumbs())
                .containsExactly(
                        new Folder.Crumb("photos", ""),
                        new Folder.Crumb("2026", "2026/"),
                        new Folder.Crumb("summer", "2026/summer/"));
        assertThat(new Folder("photos", "/").crumbs())
                .extracting(Folder.Crumb::name)
                .containsExactly("photos", "(no name)");
    }

    @Test
    void theNameOfAFolderCannotAddToASuggestedCommand() {
        Folder folder = new Folder("team", "a'; id; '$(id)/");
        String quoted = "a'\\''; id; '\\''$(id)/'";
        FolderQuery files = new FolderQuery(folder, "", SortOrder.NAME, false);

        assertThat(files.command("http://s3"))
                .isEqualTo("aws s3 ls 's3://team/" + quoted + " --endpoint-url http://s3");
        assertThat(files.opposite().command("http://s3")).endsWith("='" + quoted + " --endpoint-url http://s3");
        assertThat(files.undeleteCommand()).endsWith(" 'team/" + quoted);
    }

    @Test
    void foldersAboveTheFirstAllowedOneAreNoLinks() {
        Folder folder = new Folder("team", "home/carla/2026/");
        assertThat(Breadcrumbs.countClosed(folder, _ -> true)).isZero();
        assertThat(Breadcrumbs.countClosed(folder, prefix -> prefix.startsWith("home/carla/")))
                .isEqualTo(2);
        assertThat(Breadcrumbs.countClosed(folder, _ -> false)).isEqualTo(4);
        assertThat(Breadcrumbs.countClosed(new Folder("team", "a/".repeat(500)), _ -> false))
                .as("the number of calls is limited")
                .isLessThan(10);
    }

    @ParameterizedTest
    @CsvSource({"a/b.txt, a/, b.txt", "b.txt, '', b.txt", "a/b/, a/, b", "a//, a/, (no name)"})
    void keyConsistsOfFolderAndName(String key, String folder, String name) {
        assertThat(Folder.of("bucket", key).prefix()).isEqualTo(folder);
        assertThat(Folder.nameOf(key)).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({
        "photos/a.jpg, photos/, a.jpg",
        "photos/../../etc/passwd, photos/, __/__/etc/passwd",
        "/etc/passwd, '', etc/passwd",
        "a\\..\\b, '', a/__/b",
    })
    void pathsInZipFilesStayInTheFolder(String key, String prefix, String path) {
        assertThat(ZipController.entryName(key, prefix)).isEqualTo(path);
    }
}
