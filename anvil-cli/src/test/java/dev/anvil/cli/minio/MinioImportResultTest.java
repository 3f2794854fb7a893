package dev.anvil.cli.minio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MinioImportResultTest {
    @Test
    void keyCannotAddLinesToTheReport() {
        ImportProgress progress = new ImportProgress("photos", _ -> {});
        progress.missing("a\nStop MinIO.\u001b[8m", "refused");
        MinioImport.Result result = new MinioImport.Result(null, List.of(progress.result()), List.of(), List.of());
        assertThat(result.text(MinioImport.Mode.FINISH)).contains("\n  a\\x0aStop MinIO.\\x1b[8m: refused\n");
    }
}
