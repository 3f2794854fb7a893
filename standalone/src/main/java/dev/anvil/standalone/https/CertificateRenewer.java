package dev.anvil.standalone.https;

import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.tls.CertificateRenewal;
import io.github.resilience4j.core.IntervalFunction;
import java.io.IOException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link ServedCertificate} up to date. After a failure the node goes on with the one that it has. */
public final class CertificateRenewer implements CertificateRenewal, BackgroundTask.Work, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewer.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration FIRST_ATTEMPT_TIMEOUT = Duration.ofSeconds(30);

    /** Authorities limit the failed orders of an account, which all nodes share. */
    private static final IntervalFunction BACKOFF =
            IntervalFunction.ofExponentialBackoff(Duration.ofMinutes(2), 2, Duration.ofHours(4));

    private final CertificateSource source;
    private final ServedCertificate served;
    private final Supplier<KeyPair> accountKey;
    private final InstantSource clock;

    /** From 0 to 1. The authority may merge orders that two nodes place at the same time, and one of them fails. */
    private final double jitter;

    private final BackgroundTask task = new BackgroundTask("certificate", this);
    private final CountDownLatch attempted = new CountDownLatch(1);
    private Optional<ChallengeServer> challenges = Optional.empty();
    private int failures;
    private volatile Optional<ServerCertificate> current;
    private volatile Optional<String> failure = Optional.empty();

    /** @param accountKey returns the key of the ACME account, which must be the same on all nodes */
    public CertificateRenewer(
            CertificateSource source,
            ServedCertificate served,
            Supplier<KeyPair> accountKey,
            InstantSource clock,
            RandomGenerator random) {
        this.source = source;
        this.served = served;
        this.accountKey = accountKey;
        this.clock = clock;
        this.jitter = random.nextDouble();
        this.current = served.from(source);
    }

    /**
     * Returns when there is a certificate to serve. If the authority does not issue the first one in time, that is a
     * self-signed one, because the drives and the catalogue of a node must not depend on the authority.
     */
    public void start(Consumer<String> progress) throws IOException, InterruptedException {
        if (source instanceof AcmeSettings acme) {
            challenges = Optional.of(
                    new ChallengeServer(acme.challenges(), new AcmeClient(acme, accountKey)::keyAuthorization));
            if (current.isEmpty()) {
                progress.accept("requesting a certificate for " + acme.description());
                ensurePlaceholder(acme.domains().getFirst());
            }
        }
        boolean waits = current.isEmpty() || source instanceof CertificateFiles;
        task.start();
        if (waits && !attempted.await(FIRST_ATTEMPT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            progress.accept("WARNING: the certificate has not arrived yet, and will be used when it does");
        }
        failure.ifPresent(reason -> progress.accept("WARNING: " + reason + "; Anvil keeps trying"));
    }

    private void ensurePlaceholder(String domain) throws IOException {
        try {
            if (!served.isPresent()) {
                served.replace("self-signed", ServerCertificate.selfSigned(domain, clock.instant()));
            }
        } catch (CertificateException e) {
            throw new IllegalStateException("cannot encode the self-signed certificate", e);
        }
    }

    /** Replaces the certificate if that is due, and returns the pause until the next check. */
    @Override
    public Duration run() throws InterruptedException {
        try {
            switch (source) {
                case CertificateFiles files -> loadIfChanged(files);
                case AcmeSettings acme -> orderIfDue(acme);
            }
            failure = Optional.empty();
            failures = 0;
            return CHECK_INTERVAL;
        } catch (CertificateException e) {
            return failed(String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            return failed("cannot store the certificate in " + served.file() + ": " + FailureMessage.of(e));
        } finally {
            attempted.countDown();
        }
    }

    private void loadIfChanged(CertificateFiles files) throws CertificateException, IOException {
        ServerCertificate found = files.read();
        if (!current.equals(Optional.of(found)) || clock.instant().isAfter(found.end())) {
            files.requireUsable(found, clock.instant());
            serve(found);
        }
    }

    private void orderIfDue(AcmeSettings acme) throws CertificateException, IOException, InterruptedException {
        if (current.map(this::isDue).orElse(true)) {
            ServerCertificate issued = new AcmeClient(acme, accountKey).order();
            issued.requireUsable("the new certificate for " + acme.description(), "its key", clock.instant());
            serve(issued);
        }
    }

    /** Let's Encrypt recommends a renewal when a third of the lifetime is left. */
    private boolean isDue(ServerCertificate certificate) {
        Duration third =
                Duration.between(certificate.start(), certificate.end()).dividedBy(3);
        return clock.instant().isAfter(certificate.end().minus(withJitter(third)));
    }

    private Duration withJitter(Duration duration) {
        return duration.plusMillis((long) (duration.toMillis() * jitter / 4));
    }

    private void serve(ServerCertificate certificate) throws CertificateException, IOException {
        served.replace(source.description(), certificate);
        current = Optional.of(certificate);
        LOG.info("A new certificate is served: {}, {}", source.description(), certificate);
    }

    private Duration failed(String reason) {
        if (!failure.equals(Optional.of(reason))) {
            LOG.warn("The certificate was not renewed: {}", reason);
        }
        failure = Optional.of(reason);
        if (source instanceof CertificateFiles) {
            return CHECK_INTERVAL;
        }
        return withJitter(Duration.ofMillis(BACKOFF.apply(++failures)));
    }

    @Override
    public Optional<String> failure() {
        return failure;
    }

    @Override
    public void close() {
        task.close();
        challenges.ifPresent(ChallengeServer::close);
    }
}
