package dev.anvil.standalone.output;

import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.Disk;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.standalone.peer.InitialTenantCreator;
import dev.anvil.standalone.setting.EphemeralSettings;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.storage.drive.DriveCandidate;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The message when everything runs: the addresses, the key, which failures are survived, and the next step. */
public record ReadyMessage(
        UpSettings settings,
        Optional<InitialTenantCreator.InitialAccessKey> accessKey,
        boolean showSecret,
        boolean showLink,
        String dataOption,
        Optional<String> console,
        Optional<RedundancyReport> redundancy) {
    public static final String HIDDEN_SECRET = "in the environment file";

    /** This line is in every message. */
    private static final String LAST_ADDRESS = "environment file";

    /** @param console its URL if its port is open; with {@code showLink} a link that signs the first person in */
    public ReadyMessage {}

    /** Returns whether the output of an instance contains the message. */
    public static boolean isIn(String output) {
        return output.contains(LAST_ADDRESS + "  ");
    }

    public void print(PrintStream out, boolean verbose) {
        boolean hasGateway = settings.roles().runs(ServiceRole.GATEWAY);
        String rows = hasGateway
                ? forClients()
                : row("this node runs", settings.roles().running());
        if (verbose || !hasGateway) {
            rows += row("management", settings.managementUrl() + "/actuator/health")
                    + row("cluster", settings.cluster().listen());
        }
        out.println("\n" + rows + row(LAST_ADDRESS, settings.folder().env()) + (hasGateway ? "\n" + nextStep() : ""));
        out.flush();
    }

    private static String row(String label, Object value) {
        return String.format("  %-17s  %s%n", label, HumanReadableText.escaped(value.toString()));
    }

    private String forClients() {
        return row("console", consoleAddress())
                + row("S3 endpoint", settings.publicUrl().orElse(settings.s3Url()))
                + row("API endpoint", settings.shownUrl(settings.api()) + "  (for the anvil command and gRPC)")
                + row("region", settings.region())
                + accessKey.map(this::keyRows).orElse("")
                + row("drives", drives())
                + adviceForArray(disks()).map(advice -> row("note", advice)).orElse("")
                + row("redundancy", redundancy.map(RedundancyReport::text).orElse("unknown"))
                + redundancy.filter(RedundancyReport::isKnown).stream()
                        .flatMap(report -> report.warnings().stream())
                        .map(finding ->
                                row(finding.severity() == Severity.BAD ? "CRITICAL" : "WARNING", finding.text()))
                        .collect(Collectors.joining());
    }

    private String keyRows(InitialTenantCreator.InitialAccessKey key) {
        boolean shown = showSecret || key.secret().equals(EphemeralSettings.DEFAULT_SECRET);
        return row("access key id", key.id()) + row("secret access key", shown ? key.secret() : HIDDEN_SECRET);
    }

    private String consoleAddress() {
        return console.map(link -> showLink ? link + "  (signs you in once, within 15 minutes)" : link)
                .or(() -> settings.consoleUrl().map(url -> url + "  (cannot be opened, see anvil.log)"))
                .orElse("off");
    }

    private String drives() {
        Path usual = settings.folder().drives();
        return settings.drives().folders().size() + " in "
                + settings.drives().folders().stream()
                        .map(drive -> drive.startsWith(usual) ? usual : drive)
                        .distinct()
                        .map(Path::toString)
                        .collect(Collectors.joining(", "));
    }

    private List<Disk> disks() {
        return settings.drives().folders().stream()
                .flatMap(drive -> new DriveCandidate(drive).disk().stream())
                .toList();
    }

    static Optional<String> adviceForArray(List<Disk> disks) {
        if (disks.size() < 2
                || Set.copyOf(disks).size() > 1
                || !disks.getFirst().isArray()) {
            return Optional.empty();
        }
        return Optional.of("All drives are on "
                + disks.getFirst().name()
                + ". If that is a RAID, mirror or RAIDZ, you pay for redundancy twice. One drive (`--drives 1`) avoids"
                + " this: see docs/operations/hardware.md");
    }

    private String nextStep() {
        return accessKey.isPresent()
                ? "Try in another terminal:\n" + suggestions().indent(2)
                : "The first access key was deleted. Use the key of another administrator.\n";
    }

    /** A node that is added to a cluster serves the buckets that exist already. */
    private String suggestions() {
        String commands = settings.cluster().bootstrap().isEmpty() ? """
                  %1$s mb first%2$s
                  echo hello | %1$s cp - s3://first/hello%2$s
                  (set -a; . %3$s; aws --endpoint-url $ANVIL_S3_ENDPOINT s3 ls s3://first)
                  """ : """
                  %1$s status%2$s
                  %1$s ls%2$s
                  """;
        return commands.formatted(
                InvokedCommandName.asTyped(),
                dataOption,
                ShellArgumentQuoter.of(settings.folder().env().toString()));
    }
}
