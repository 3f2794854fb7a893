package dev.anvil.postgres.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.backup.BackupPlace;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupCreatorTest {
    @Test
    void aFailedWriteLeavesNoFile(@TempDir Path folder) {
        BackupName name = BackupName.create(Instant.EPOCH, new UUID(1, 1));

        assertThatThrownBy(() -> BackupPlace.of(folder.toString(), Map.of(), InstantSource.system())
                        .write(name.file(), 0, _ -> {
                            throw new SQLException("the session was closed");
                        }))
                .hasRootCauseInstanceOf(SQLException.class);

        assertThat(folder).isEmptyDirectory();
    }

    /**
     * The newest backup is on the left. It has objects (o), is empty (e), incomplete (i) or untested (u), or has no
     * file (m).
     */
    @ParameterizedTest
    @CsvSource({
        "oo, oo",
        "oooo, oo--",
        "eeeeooo, ee--oo-",
        "ommoo, ommo-",
        "ooem, oo--",
        "iiimoo, ii--o-",
        "oioo, oi--",
        "uuumoo, uu--o-",
        "euuo, euuo",
        "uouo, uo--",
        "uuu, uu-"
    })
    void onlyBackupsThatAreAsGoodSupersedeAnother(String kinds, String expected) {
        List<BackupRows.Row> rows = new ArrayList<>();
        Set<BackupName> files = new HashSet<>();
        for (int age = 0; age < kinds.length(); age++) {
            BackupName name = BackupName.create(Instant.EPOCH.minusSeconds(age), new UUID(1, 1));
            List<BackupRows.Loss> losses = kinds.charAt(age) == 'i' ? List.of(BackupRows.Loss.PURGE) : List.of();
            rows.add(new BackupRows.Row(
                    name,
                    "/backups",
                    true,
                    kinds.charAt(age) != 'u',
                    kinds.charAt(age) != 'e',
                    losses,
                    0,
                    0,
                    0,
                    2,
                    0,
                    0,
                    null));
            if (kinds.charAt(age) != 'm') {
                files.add(name);
            }
        }

        assertThat(BackupCreator.superseded(rows, files, 2))
                .isEqualTo(IntStream.range(0, rows.size())
                        .filter(age -> expected.charAt(age) == '-')
                        .mapToObj(age -> rows.get(age).name())
                        .toList());
    }
}
