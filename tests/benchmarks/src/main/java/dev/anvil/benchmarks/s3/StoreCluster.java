package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.util.List;

/** Three nodes of a store on this machine. Clients use the second one, and the first one can be killed. */
record StoreCluster(List<? extends StoreProcess> nodes) implements StoreProcess {
    static final int NODES = 3;

    @Override
    public S3BenchmarkCommand.Target target() {
        return nodes.get(nodes.size() / 2).target();
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        for (StoreProcess node : nodes.reversed()) {
            node.stop();
        }
    }

    @Override
    public List<ProcessHandle> processes() {
        return nodes.stream().flatMap(node -> node.processes().stream()).toList();
    }

    @Override
    public int nodeCount() {
        return NODES;
    }

    /** The nodes would take a pause for a failure of the others, so an idle cluster keeps running. */
    @Override
    public void setPaused(boolean paused) {}

    @Override
    public void killNode() throws IOException {
        nodes.getFirst().killNode();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (!nodes.isEmpty()) {
            try {
                nodes.getLast().close();
            } finally {
                new StoreCluster(nodes.subList(0, nodes.size() - 1)).close();
            }
        }
    }
}
