package dev.anvil.console.page;

import dev.anvil.model.crypto.Hashes;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** The path of styles, scripts and icons. It contains a digest of their content, so that browsers may keep them. */
record VersionedAssetsPath(String path) {
    private static final int DIGITS = 12;

    static VersionedAssetsPath find() throws IOException {
        MessageDigest digest = Hashes.digest("SHA-256");
        for (Resource file :
                new PathMatchingResourcePatternResolver().getResources("classpath*:console/assets/**/*.*")) {
            digest.update(file.getContentAsByteArray());
        }
        return new VersionedAssetsPath(
                "/assets/" + HexFormat.of().formatHex(digest.digest()).substring(0, DIGITS));
    }
}
