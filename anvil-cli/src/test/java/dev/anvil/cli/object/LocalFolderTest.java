package dev.anvil.cli.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalFolderTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "..",
                "../a",
                "a/../../b",
                "a/..",
                "/etc/passwd",
                "/",
                "a//b",
                "./a",
                "a/../",
                "link/a",
                "link/a/",
                ".anvil-0cc175b9-c0f1-36a8-b1c3-99e269772661.part",
                "a/.ANVIL-0cc175b9-c0f1-36a8-b1c3-99e269772661.Part",
                ".anvil-0cc175b9-c0f1-36a8-b1c3-99e269772661.part/a",
                "a\0"
            })
    void nameWithoutAPathOfItsOwnInsideTheFolderIsRefused(String name) throws IOException {
        Files.createSymbolicLink(root.resolve("link"), root.getParent());
        assertThatIOException().isThrownBy(() -> new LocalFolder(root).resolve(name));
    }

    @Test
    void filesAreListedInTheOrderOfKeys() throws Exception {
        List<String> names = List.of("A", "a-b", "a.txt", "a/b-c", "a/b/c", "a0");
        for (String name : names.reversed()) {
            Files.createDirectories(root.resolve(name).getParent());
            Files.createFile(root.resolve(name));
        }
        Files.createFile(root.resolve(".anvil-0cc175b9-c0f1-36a8-b1c3-99e269772661.part"));
        List<String> listed = new ArrayList<>();
        TransferFolder.Cursor entries = new LocalFolder(root).list(_ -> false);
        for (TransferFolder.Entry entry = entries.next(); entry != null; entry = entries.next()) {
            listed.add(entry.name());
        }
        assertThat(listed).isEqualTo(names);
        assertThat(TransferFolder.ORDER.compare("\uff21", Character.toString(0x1f600)))
                .isNegative();
    }

    @ParameterizedTest
    @CsvSource({
        "*.tmp, a/b.tmp, true",
        "*.tmp, a/btmp, false",
        ".git, a/.git/config, true",
        ".git/, .gitignore, false",
        "build/cache, build/cache/a, true",
        "build/cache, a/build/cache, false",
        "*.[oa], a/b.o, true",
        "*.[oa], a/b.c, false",
        "*.[!a-c], b.o, true",
        "*.[!a-c], b.c, false",
        "[old] notes, [old] notes/a, true",
        "/a, b/a, false",
        "./a, a, true",
        "a/*.c, a/b/c.c, false",
        "a/**/?.c, a/b/c/d.c, true",
        "a/**/?.c, a/d.c, true"
    })
    void patternsExcludeFilesAndFolders(String pattern, String name, boolean excluded) {
        assertThat(new ExclusionPatterns(List.of(pattern)).test(name)).isEqualTo(excluded);
    }
}
