package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A client in the cluster that continuously writes objects and reads old ones. It repeats no request. */
final class LoadPod {
    private static final String NAME = "client";
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Path FILE = Path.of("src/test/resources/pods/client.yaml");
    private static final int FURTHER_ANSWERS = 20;

    private final Cluster cluster;
    private int checkedAnswers;

    LoadPod(Cluster cluster) {
        this.cluster = cluster;
    }

    void start() throws IOException {
        String image = new ObjectMapper(new YAMLFactory())
                .readTree(DeployFolder.chart().resolve("values.yaml").toFile())
                .at("/test/image")
                .asText();
        cluster.create(DeployFolder.read(FILE).replace("IMAGE", image));
    }

    /** Checks that the client continues, and that no request has failed since the last check. */
    void assertContinuesWithoutFailures() throws IOException, InterruptedException {
        assertThat(failuresUntilItContinues()).isEmpty();
    }

    /** Waits until requests succeed, and returns those that have failed since the last check. None may be wrong. */
    List<String> failuresUntilItContinues() throws IOException, InterruptedException {
        int before = answers().size();
        cluster.await(
                LIMIT,
                () -> answers().stream().skip(before).filter(LoadPod::isOk).count() > FURTHER_ANSWERS);
        List<String> all = answers();
        List<String> unchecked = all.subList(checkedAnswers, all.size());
        checkedAnswers = all.size();
        List<String> failures = unchecked.stream().filter(line -> !isOk(line)).toList();
        System.out.printf("%d of %d requests have failed %s%n", failures.size(), unchecked.size(), failures);
        assertThat(failures).allMatch(line -> line.startsWith("failed "));
        return failures;
    }

    /** Returns when no request is in progress. */
    void pause() throws IOException, InterruptedException {
        inPod("rm -f paused; touch pause; until [ -e paused ]; do sleep 0.2; done");
    }

    void resume() throws IOException, InterruptedException {
        inPod("rm pause");
    }

    void assertAllObjectsAreReadable() throws IOException, InterruptedException {
        assertThat(inPod("for n in $(cat stored); do get $n || true; done").lines())
                .isNotEmpty()
                .allMatch(LoadPod::isOk);
    }

    boolean reaches(String host, int port) throws IOException, InterruptedException {
        return inPod("timeout 3 bash -c \"</dev/tcp/%s/%d\" && echo reached || true".formatted(host, port))
                .contains("reached");
    }

    private String inPod(String script) throws IOException, InterruptedException {
        return cluster.run("kubectl -n anvil exec " + NAME + " -- bash -c 'cd /tmp; . ./functions; " + script + "'");
    }

    private static boolean isOk(String answer) {
        return answer.startsWith("ok ");
    }

    private List<String> answers() {
        return cluster.pod(NAME).getStatus().getPhase().equals("Pending")
                ? List.of()
                : cluster.log(NAME).lines().toList();
    }
}
