package dev.anvil.cli.signin;

import dev.anvil.client.signin.OpenIdClient;
import dev.anvil.client.signin.SignInTokens;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Signs a person in on a terminal. */
public final class TerminalOidcSignIn {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** What RFC 8628 adds to the interval when the provider asks to slow down. */
    private static final Duration SLOW_DOWN = Duration.ofSeconds(5);

    private final OpenIdClient client;
    private final Consumer<String> terminal;
    private final Consumer<URI> browser;

    /** @param terminal prints a line for the person */
    public TerminalOidcSignIn(OpenIdClient client, Consumer<String> terminal) {
        this(client, terminal, TerminalOidcSignIn::openBrowser);
    }

    TerminalOidcSignIn(OpenIdClient client, Consumer<String> terminal, Consumer<URI> browser) {
        this.client = client;
        this.terminal = terminal;
        this.browser = browser;
    }

    /**
     * Opens the browser and waits for its return.
     *
     * @param redirect the URL on this machine that is registered at the provider; port 0 stands for any free port
     */
    public SignInTokens withBrowser(URI redirect) {
        try (SignInRedirectServer receiver = new SignInRedirectServer(redirect)) {
            OpenIdClient.BrowserSignIn signIn = client.begin(receiver.url());
            receiver.expect(signIn);
            terminal.accept("Sign in with your browser. If it does not open, go to:\n" + signIn.url());
            browser.accept(signIn.url());
            return client.redeem(signIn, receiver.await(TIMEOUT));
        }
    }

    public SignInTokens withOtherDevice() {
        if (!client.supportsDevices()) {
            throw new CommandFailure(
                    "the provider does not support signing in on another device: use a machine with a browser");
        }
        OpenIdClient.DeviceSignIn signIn = client.beginDeviceSignIn();
        terminal.accept("Open " + signIn.page() + " in a browser and enter the code " + signIn.userCode());
        long end = System.nanoTime() + Math.min(signIn.lifetime().toNanos(), TIMEOUT.toNanos());
        Duration interval = signIn.interval();
        while (System.nanoTime() < end) {
            try {
                // RFC 8628 has no other way to wait than to ask at this interval.
                Thread.sleep(interval);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailure("interrupted", e);
            }
            OpenIdClient.DevicePoll answer = client.poll(signIn);
            if (answer.tokens().isPresent()) {
                return answer.tokens().get();
            }
            if (answer.tooFast()) {
                interval = interval.plus(SLOW_DOWN);
            }
        }
        throw new CommandFailure("the code was not confirmed in time");
    }

    /** Returns whether a browser on this machine is likely. */
    public static boolean hasBrowser() {
        return !operatingSystem().contains("linux")
                || System.getenv("DISPLAY") != null
                || System.getenv("WAYLAND_DISPLAY") != null;
    }

    private static void openBrowser(URI url) {
        String system = operatingSystem();
        List<String> command = system.contains("mac")
                ? List.of("open", url.toString())
                : system.contains("windows")
                        ? List.of("rundll32", "url.dll,FileProtocolHandler", url.toString())
                        : List.of("xdg-open", url.toString());
        try {
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException _) {
            // The person has been shown the URL.
            return;
        }
    }

    private static String operatingSystem() {
        return System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
    }
}
