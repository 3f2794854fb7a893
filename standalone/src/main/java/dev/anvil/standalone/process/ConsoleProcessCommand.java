package dev.anvil.standalone.process;

import dev.anvil.console.session.OneTimeSignInLink;
import dev.anvil.runtime.http.SharedListener;
import dev.anvil.runtime.watchdog.GarbageCollectionWatchdog;
import dev.anvil.standalone.output.ParentProcessLogAppender;
import dev.anvil.standalone.service.RunningConsole;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/** The console as a process of its own. {@link ConsoleProcessSupervisor} starts it. */
@Command(name = ConsoleProcessCommand.NAME, hidden = true, description = "The console. `anvil up` starts it.")
public final class ConsoleProcessCommand implements Callable<Integer> {
    static final String NAME = "console-process";

    /** The line that reports that the console answers. */
    static final String READY = "ready";

    /** The byte from the instance that asks for an orderly end. */
    static final int STOP = 1;

    /** The lines with metrics also show that the console answers requests. */
    static final Duration METRICS_INTERVAL = Duration.ofSeconds(2);

    /**
     * The process ends after this time without a connection. By then the sign-in link and the counts of failed sign-ins
     * have expired, which are its only state. The property is for tests.
     */
    private static final Duration IDLE_TIMEOUT =
            Duration.ofSeconds(Long.getLong("anvil.console-idle-seconds", OneTimeSignInLink.LIFETIME.toSeconds()));

    private final CountDownLatch stop = new CountDownLatch(1);

    @Override
    public Integer call() throws Exception {
        PrintStream out = System.out;
        ParentProcessLogAppender.install(out);
        GarbageCollectionWatchdog.start();
        DataInputStream in = new DataInputStream(new FileInputStream(ActivationSocket.CHILD_INPUT));
        ConsoleProcessInput input = ConsoleProcessInput.read(in);
        Thread.ofPlatform().daemon().name("parent").start(() -> awaitStop(in));
        SharedListener listener = new SharedListener();
        RunningConsole console = RunningConsole.start(System.getenv(), input.variables(), input.link(), listener);
        out.println(READY);
        Duration idle = Duration.ZERO;
        while (idle.compareTo(IDLE_TIMEOUT) < 0 || !listener.retireIfUnused()) {
            if (console.isAnswering(METRICS_INTERVAL)) {
                out.println(console.metrics());
            }
            // The connection of that check does not count as a use.
            long accepted = listener.accepted();
            if (stop.await(METRICS_INTERVAL.toSeconds(), TimeUnit.SECONDS)) {
                console.close();
                return 0;
            }
            boolean used = listener.accepted() > accepted || listener.hasConnections();
            idle = used ? Duration.ZERO : idle.plus(METRICS_INTERVAL);
        }
        // No request is running. A stopping Tomcat would connect to its own port, and so start the next process.
        return 0;
    }

    /**
     * The system closes the input when the instance has ended for any reason. Its successor needs the port of the
     * console at once, and nothing can be completed without S3.
     */
    private void awaitStop(DataInputStream in) {
        int read = -1;
        try {
            read = in.read();
        } catch (IOException _) {
            // The same as the end of the input.
        }
        if (read != STOP) {
            Runtime.getRuntime().halt(0);
        }
        stop.countDown();
    }
}
