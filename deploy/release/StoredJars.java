import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Rewrites all jars of a folder without compression: {@code java StoredJars.java FOLDER EXCLUDED}. The archive of the
 * release then compresses them, which makes it a quarter smaller, and the JVM starts faster. Entries that match the
 * regular expression EXCLUDED, such as native libraries for other platforms, are left out.
 */
final class StoredJars {
    private StoredJars() {}

    public static void main(String[] arguments) throws IOException {
        Pattern excluded = Pattern.compile(arguments[1]);
        List<Path> jars;
        try (Stream<Path> files = Files.walk(Path.of(arguments[0]))) {
            jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
        for (Path jar : jars) {
            Path stored = jar.resolveSibling(jar.getFileName() + ".new");
            try (ZipInputStream in = new ZipInputStream(Files.newInputStream(jar));
                    OutputStream file = Files.newOutputStream(stored);
                    ZipOutputStream out = new ZipOutputStream(file)) {
                store(in, out, excluded);
            }
            Files.delete(jar);
            Files.move(stored, jar);
        }
    }

    private static void store(ZipInputStream in, ZipOutputStream out, Pattern excluded) throws IOException {
        out.setMethod(ZipOutputStream.STORED);
        for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
            if (excluded.matcher(entry.getName()).matches()) {
                continue;
            }
            byte[] content = in.readAllBytes();
            if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                content = withoutSeal(content);
            }
            CRC32 checksum = new CRC32();
            checksum.update(content);
            ZipEntry stored = new ZipEntry(entry.getName());
            stored.setTime(entry.getTime());
            stored.setSize(content.length);
            stored.setCrc(checksum.getValue());
            out.putNextEntry(stored);
            out.write(content);
            out.closeEntry();
        }
    }

    /** Java 25 refuses to start if its AOT cache has a sealed package from a jar that has moved since the training. */
    private static byte[] withoutSeal(byte[] manifest) {
        return new String(manifest, StandardCharsets.ISO_8859_1)
                .replaceAll("(?m)^Sealed: true\\R", "")
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
