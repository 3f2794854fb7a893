package dev.anvil.deploy;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Renders the chart like {@code helm template}. */
final class Chart {
    private static final Pattern DOCUMENTS = Pattern.compile("(?m)^---$");
    private static final Pattern CONTENT = Pattern.compile("(?m)^kind: ");

    private Chart() {}

    static Helm helm() {
        return new Helm(DeployFolder.chart());
    }

    /** @param values a file of {@code src/test/resources/values} */
    static String render(String values) {
        return render(Path.of("src/test/resources/values", values));
    }

    static String render(Path values) {
        return command(helm()).withValuesFile(values).call();
    }

    static String renderWith(String... settings) {
        return renderWith(helm(), settings);
    }

    /** The library omits hooks, so this renders a copy of the chart in which they are ordinary objects. */
    static String renderWithHooks(Path copy, String... settings) throws IOException {
        return renderCopy(copy, Chart::withoutHooks, settings);
    }

    /** The library cannot announce further APIs, so the copy takes one that every cluster has for OpenShift's. */
    static String renderForOpenShift(Path copy, String... settings) throws IOException {
        return renderCopy(copy, text -> withoutHooks(text).replace("security.openshift.io/v1", "apps/v1"), settings);
    }

    private static String withoutHooks(String template) {
        return template.replace("helm.sh/hook:", "hook:");
    }

    private static String renderCopy(Path copy, UnaryOperator<String> edit, String... settings) throws IOException {
        Path chart = DeployFolder.chart();
        try (Stream<Path> files = Files.walk(chart, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = copy.resolve(chart.relativize(file));
                Files.createDirectories(target.resolveSibling(""));
                Files.writeString(target, edit.apply(Files.readString(file)));
            }
        }
        return renderWith(new Helm(copy), settings);
    }

    private static String renderWith(Helm helm, String... settings) {
        TemplateCommand command = command(helm).withValuesFile(Path.of("src/test/resources/values/defaults.yaml"));
        Arrays.stream(settings)
                .map(setting -> setting.split("=", 2))
                .forEach(setting -> command.set(setting[0], setting[1]));
        return command.call();
    }

    private static TemplateCommand command(Helm helm) {
        return helm.template().withName("anvil").withNamespace("s3").withKubeVersion("1.31.0");
    }

    static List<HasMetadata> objects(String rendered) {
        List<HasMetadata> objects = new ArrayList<>();
        for (String document : DOCUMENTS.split(rendered)) {
            if (CONTENT.matcher(document).find()) {
                objects.add(Serialization.unmarshal(document));
            }
        }
        return objects;
    }
}
