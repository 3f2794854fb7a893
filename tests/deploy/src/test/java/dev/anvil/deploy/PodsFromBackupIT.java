package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Destroys each mode of the chart with all its volumes, and installs the other one from the backup. */
@RunsIn(Level.PODS)
class PodsFromBackupIT {
    private static final List<String> INSTALLATIONS = Document.read("docs/operations/kubernetes.md")
            .section("### Installing from a backup")
            .code("bash");

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Without the second compiler, pods start sooner on a machine that they all share. */
    private static final String SERVICES = """
            --values deploy/helm/anvil/values-small.yaml \
            --set={gateway,metadata,membership,storage,gcWorker}.javaOptions=-XX:TieredStopAtLevel=1 \
            --set gateway.adminApi=true,gcWorker.replicas=1,gateway.replicas=1 \
            --set backup.to=http://backups:9000/backups,backup.existingSecret=backups""";

    private static final String COMPACT = """
            image: { registry: localhost }
            secrets: { existing: former-secrets }
            compact: { enabled: true, separateMachines: false, drives: { size: 5Gi } }
            extraEnv:
              - { name: ANVIL_BACKUP_TO, value: "http://backups:9000/backups" }
              - name: ANVIL_BACKUP_ACCESS_KEY
                valueFrom: { secretKeyRef: { name: backups, key: ANVIL_BACKUP_ACCESS_KEY } }
              - name: ANVIL_BACKUP_SECRET_KEY
                valueFrom: { secretKeyRef: { name: backups, key: ANVIL_BACKUP_SECRET_KEY } }
            """;

    @Test
    @Timeout(2_700)
    void eachModeIsInstalledFromABackupOfTheOther(@TempDir Path folder) throws Exception {
        try (Cluster cluster = new Cluster(folder, "anvil-it-backup")) {
            cluster.startStoreForBackups();
            cluster.run("helm -n anvil install anvil deploy/helm/anvil --wait --timeout 15m " + SERVICES);
            LoadPod load = new LoadPod(cluster);
            load.start();
            load.assertContinuesWithoutFailures();
            load.pause();
            cluster.run("""
                    kubectl -n anvil create job backup --from=cronjob/anvil-backup
                    kubectl -n anvil wait --for=condition=complete job/backup --timeout=5m
                    kubectl -n anvil get secret anvil-secrets -o json |
                      jq '.metadata = {name: "former-secrets"}' | kubectl -n anvil create -f -""");
            destroy(cluster);

            Path values = Files.writeString(folder.resolve("values.yaml"), COMPACT);
            cluster.run(INSTALLATIONS.getLast().replace("values.yaml", values.toString()));
            load.assertAllObjectsAreReadable();
            String inPod = "kubectl -n anvil exec anvil-1 -- anvil ";
            assertThat(cluster.run(inPod + "status || true")).contains("This store is a drill");
            load.resume();
            load.assertContinuesWithoutFailures();
            load.pause();
            cluster.run(inPod + "backup take-over --yes");
            // The schedule may be creating one too.
            cluster.await(
                    LIMIT, () -> cluster.run(inPod + "backup create || true").contains("was created"));
            destroy(cluster);

            cluster.run(INSTALLATIONS
                    .getFirst()
                    .replace("--values values.yaml", SERVICES + ",secrets.existing=former-secrets"));
            load.assertAllObjectsAreReadable();
            load.resume();
            load.assertContinuesWithoutFailures();
        }
    }

    /** Only the Secrets stay, with which the client of the test signs its requests. */
    private static void destroy(Cluster cluster) throws IOException, InterruptedException {
        cluster.run("""
                kubectl -n anvil delete jobs --all
                helm -n anvil uninstall anvil
                kubectl -n anvil delete pods -l app.kubernetes.io/instance=anvil --now
                kubectl -n anvil delete pvc --all
                kubectl -n anvil delete configmap anvil-catalogue --ignore-not-found""");
    }
}
