import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Prints the libraries of a release with their licences, and the licence files that they contain:
 * {@code java ThirdPartyLicenses.java SBOM LIBRARIES}.
 */
final class ThirdPartyLicenses {
    private static final Pattern LICENSE_FILE =
            Pattern.compile("(meta-inf/(license/)?)?([^/]*[-_.])?(license|licence|notice|copying)([-_.][^/]*)?");

    private ThirdPartyLicenses() {}

    public static void main(String[] arguments) throws IOException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        out.println("Anvil contains these libraries. The licences of the Java runtime are in runtime/legal.\n");
        JsonObject bom = JsonParser.parseString(Files.readString(Path.of(arguments[0]))).getAsJsonObject();
        for (JsonElement element : bom.getAsJsonArray("components")) {
            JsonObject component = element.getAsJsonObject();
            String group = component.has("group") ? component.get("group").getAsString() : "";
            if (!group.equals("dev.anvil")) {
                out.println(group + ":" + component.get("name").getAsString() + " "
                        + component.get("version").getAsString() + ": " + licences(component));
            }
        }
        out.println("Inter, the font of the console: OFL-1.1");
        for (Map.Entry<String, List<String>> text : texts(Path.of(arguments[1])).entrySet()) {
            out.println("\n" + "=".repeat(80) + "\n" + String.join("\n", text.getValue()) + "\n" + "=".repeat(80) + "\n"
                    + text.getKey());
        }
    }

    private static String licences(JsonObject component) {
        List<String> names = new ArrayList<>();
        if (component.has("licenses")) {
            for (JsonElement element : component.getAsJsonArray("licenses")) {
                JsonObject choice = element.getAsJsonObject();
                if (choice.has("expression")) {
                    names.add(choice.get("expression").getAsString());
                } else {
                    JsonObject license = choice.getAsJsonObject("license");
                    names.add(license.get(license.has("id") ? "id" : "name").getAsString());
                }
            }
        }
        return names.isEmpty() ? "see the licence file" : String.join(", ", names);
    }

    /** Returns the libraries for each text. Many libraries contain the same one. */
    private static Map<String, List<String>> texts(Path libraries) throws IOException {
        Map<String, List<String>> texts = new TreeMap<>();
        try (Stream<Path> files = Files.list(libraries)) {
            for (Path jar : files.sorted().toList()) {
                try (ZipFile zip = new ZipFile(jar.toFile())) {
                    zip.stream()
                            .filter(entry -> LICENSE_FILE
                                    .matcher(entry.getName().toLowerCase(Locale.ROOT))
                                    .matches())
                            .forEach(entry -> texts.computeIfAbsent(text(zip, entry), _ -> new ArrayList<>())
                                    .add(jar.getFileName() + ": " + entry.getName()));
                }
            }
        }
        return texts;
    }

    private static String text(ZipFile zip, ZipEntry entry) {
        try {
            return new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
