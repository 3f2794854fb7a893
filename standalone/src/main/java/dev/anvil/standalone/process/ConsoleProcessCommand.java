package dev.anvil.standalone.process;

import dev.anvil.console.session.OneTimeSignInLink;
import dev.anvil.runtime.watchdog.GarbageCollectionWatchdog;
import dev.anvil.standalone.output.ParentProcessLogAppender;
import dev.anvil.standalone.service.RunningConsole;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/** The console as a process of its own. {@link ConsoleProcessSupervisor} starts it. */
@Command(name = ConsoleProcessCommand.NAME, hidden = true, description = "The console. `anvil up` starts it.")
public final class ConsoleProcessCommand implements Callable<Integer> {
    static final String NAME = "console-process";

    /** The beginning of the line that reports that the console answers. The path of the sign-in link follows. */
    static final String READY = "ready\t";

    /** The byte on the standard input that asks for an orderly end. */
    static final int STOP = 1;

    /** The lines with metrics also show that the console answers requests. */
    static final Duration METRICS_INTERVAL = Duration.ofSeconds(2);

    private final CountDownLatch stop = new CountDownLatch(1);

    @Override
    public Integer call() throws Exception {
        PrintStream out = System.out;
        ParentProcessLogAppender.install(out);
        GarbageCollectionWatchdog.start();
        DataInputStream in = new DataInputStream(System.in);
        ConsoleProcessInput input = ConsoleProcessInput.read(in);
        Thread.ofPlatform().daemon().name("parent").start(() -> awaitStop(in));
        OneTimeSignInLink links = new OneTimeSignInLink(new SecureRandom(), InstantSource.system());
        String path = input.firstSignIn().map(links::create).orElse("");
        try (RunningConsole console = RunningConsole.start(System.getenv(), input.variables(), links)) {
            out.println(READY + path);
            do {
                if (console.isAnswering(METRICS_INTERVAL)) {
                    out.println(console.metrics());
                }
            } while (!stop.await(METRICS_INTERVAL.toSeconds(), TimeUnit.SECONDS));
        }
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
