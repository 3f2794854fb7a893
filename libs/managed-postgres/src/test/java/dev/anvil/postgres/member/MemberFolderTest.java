package dev.anvil.postgres.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.Roster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberFolderTest {
    @Test
    void aRosterWithAChangedBitIsRefused(@TempDir Path root) throws IOException {
        MemberFolder folder = new MemberFolder(new DataFolder(root));
        Roster roster = Roster.single(new CatalogueMember("a1", "first:50051", "first"), 1, 20, 10);
        folder.write("a1", roster);
        assertThat(folder.read()).contains(new MemberFolder.Saved("a1", roster));
        Path file = root.resolve("postgres/member/roster.json");
        byte[] intact = Files.readAllBytes(file);

        for (int index = 0; index < intact.length; index++) {
            byte[] damaged = intact.clone();
            damaged[index] ^= 1;
            Files.write(file, damaged);

            assertThatThrownBy(folder::read, "byte %d", index).hasMessageContaining("is damaged");
        }
    }
}
