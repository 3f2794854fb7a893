package dev.anvil.standalone.output;

import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.Disk;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.standalone.peer.InitialTenantCreator;
import dev.anvil.standalone.setting.EphemeralSettings;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.status.CatalogueFormatter;
import dev.anvil.storage.drive.DriveCandidate;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The message when everything runs: endpoints, credentials, and commands to try. */
public record ReadyMessage(
        UpSettings settings,
        Optional<InitialTenantCreator.InitialAccessKey> accessKey,
        boolean showSecret,
        boolean showLink,
        Optional<String> console,
        Optional<RedundancyReport> redundancy) {
    public static final String HIDDEN_SECRET = "in the environment file";

    /** This line is in every message. */
    private static final String LAST_ADDRESS = "environment file  ";

    /** @param console its URL if its port is open; with {@code showLink} a link that signs the first person in */
    public ReadyMessage {}

    /** Returns whether the output of an instance contains the message. */
    public static boolean isIn(String output) {
        return output.contains(LAST_ADDRESS);
    }

    public void print(PrintStream out) {
        if (accessKey.isEmpty() || !settings.roles().runs(ServiceRole.GATEWAY)) {
            out.printf(
                    "%n  this node runs     %s%n  cluster            %s%n  management         %s/actuator/health%n"
                            + "  environment file   %s%n%n",
                    settings.roles().running(),
                    settings.cluster().listen(),
                    settings.managementUrl(),
                    settings.folder().env());
            if (settings.roles().runs(ServiceRole.GATEWAY)) {
                out.printf(
                        "  S3 endpoint        %s%n%nThe first access key was deleted. Use the key of another"
                                + " administrator.%n%n",
                        settings.publicUrl().orElse(settings.s3Url()));
            }
            out.flush();
            return;
        }
        InitialTenantCreator.InitialAccessKey key = accessKey.get();
        out.printf(
                """

                  console                 %s
                  endpoint (gRPC and S3)  %s
                  S3 endpoint             %s
                  region                  %s
                  access key id           %s
                  secret access key       %s
                  drives                  %d in %s
                  redundancy              %s
                  cluster                 %s
                  management              %s/actuator/health
                  environment file        %s

                Try in another terminal:
                %s
                """,
                console.map(link -> showLink ? link + "  (signs you in once, within 15 minutes)" : link)
                        .orElseGet(() -> settings.consoleUrl()
                                .map(url -> url + "  (cannot be opened, see anvil.log)")
                                .orElse("off")),
                settings.shownUrl(settings.api()),
                settings.publicUrl().orElse(settings.s3Url()),
                settings.region(),
                key.id(),
                showSecret || key.secret().equals(EphemeralSettings.DEFAULT_SECRET) ? key.secret() : HIDDEN_SECRET,
                settings.drives().folders().size(),
                settings.drives().folders().stream()
                                .map(drive -> drive.startsWith(settings.folder().drives())
                                        ? settings.folder().drives()
                                        : drive)
                                .distinct()
                                .map(Path::toString)
                                .collect(Collectors.joining(", "))
                        + adviceForArray(disks()),
                redundancy.map(ReadyMessage::redundancyLines).orElse("unknown"),
                settings.cluster().listen(),
                settings.managementUrl(),
                settings.folder().env(),
                suggestions().indent(2));
        out.flush();
    }

    private List<Disk> disks() {
        return settings.drives().folders().stream()
                .flatMap(drive -> new DriveCandidate(drive).disk().stream())
                .toList();
    }

    static String adviceForArray(List<Disk> disks) {
        if (disks.size() < 2
                || Set.copyOf(disks).size() > 1
                || !disks.getFirst().isArray()) {
            return "";
        }
        return "\n  NOTE                    All drives are on "
                + disks.getFirst().name()
                + ". If that is a RAID, mirror or RAIDZ, you pay for redundancy twice. One drive (`--drives 1`) avoids"
                + " this: see docs/operations/hardware.md";
    }

    private static String redundancyLines(RedundancyReport report) {
        StringBuilder lines = new StringBuilder(report.text());
        for (CatalogueServer server : report.catalogue()) {
            lines.append("\n  catalogue               ").append(CatalogueFormatter.server(server));
            server.members()
                    .forEach(member ->
                            lines.append("\n    copy                  ").append(CatalogueFormatter.standby(member)));
        }
        if (report.isKnown()) {
            report.warnings()
                    .forEach(finding ->
                            lines.append("\n  WARNING                 ").append(finding.text()));
        }
        return HumanReadableText.escapedLines(lines.toString());
    }

    /** A node that is added to a cluster serves the buckets that exist already. */
    private String suggestions() {
        String commands = settings.cluster().bootstrap().isEmpty() ? """
                  %1$s mb first --data %2$s
                  echo hello | %1$s cp - s3://first/hello --data %2$s
                  (set -a; . %3$s; aws --endpoint-url $ANVIL_S3_ENDPOINT s3 ls s3://first)
                  """ : """
                  %1$s status --data %2$s
                  %1$s ls --data %2$s
                  """;
        return commands.formatted(
                InvokedCommandName.asTyped(),
                settings.folder(),
                settings.folder().env());
    }
}
