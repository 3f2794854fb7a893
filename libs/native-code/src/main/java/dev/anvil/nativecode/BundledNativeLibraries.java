package dev.anvil.nativecode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * The result of loading native libraries from a jar. They are unpacked into a folder that only this user can write to
 * (createTempDirectory guarantees it) and then loaded. The folder is removed at once, since Linux keeps mapped files.
 * If the system property {@code anvil.native-libraries} names a folder, they are loaded from it instead, so that the
 * temporary folder may be mounted with {@code noexec}.
 *
 * @param reason why the libraries were not loaded, as a clause
 */
public record BundledNativeLibraries(boolean isLoaded, String reason) {
    /**
     * Loads libraries. Callers must do this at most once per JVM.
     *
     * @param owner a class of the jar that contains the libraries and declares the native methods
     * @param files in the order of their dependencies, dependencies first
     * @param name the name of the library, for the message
     * @param requirement what a build needs in order to include the library, for the message
     */
    public static BundledNativeLibraries load(Class<?> owner, List<String> files, String name, String requirement) {
        String resourceFolder = "/META-INF/native/" + platform() + "/";
        try {
            String installed = System.getProperty("anvil.native-libraries");
            if (installed != null) {
                files.forEach(file -> System.load(Path.of(installed, file).toString()));
                return new BundledNativeLibraries(true, "");
            }
            Path folder = Files.createTempDirectory("anvil-native-");
            try {
                for (String file : files) {
                    Path unpacked = folder.resolve(file);
                    try (InputStream in = owner.getResourceAsStream(resourceFolder + file)) {
                        if (in == null) {
                            return new BundledNativeLibraries(
                                    false,
                                    "this build does not include " + name + " for " + platform() + " (" + requirement
                                            + ")");
                        }
                        Files.copy(in, unpacked);
                    }
                    System.load(unpacked.toString());
                }
            } finally {
                remove(folder, files);
            }
            return new BundledNativeLibraries(true, "");
        } catch (IOException | LinkageError e) {
            return new BundledNativeLibraries(false, name + " cannot be loaded: " + e.getMessage());
        }
    }

    private static void remove(Path folder, List<String> files) throws IOException {
        for (String file : files) {
            Files.deleteIfExists(folder.resolve(file));
        }
        Files.deleteIfExists(folder);
    }

    private static String platform() {
        String system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        String architecture = System.getProperty("os.arch", "");
        return (system.startsWith("linux") ? "linux" : system) + "-"
                + (architecture.equals("amd64") ? "x86_64" : architecture);
    }
}
