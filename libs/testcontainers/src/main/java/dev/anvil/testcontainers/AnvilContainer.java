package dev.anvil.testcontainers;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * A container with an S3-compatible store that keeps nothing when it stops. The methods have the names of
 * Testcontainers' {@code MinIOContainer}, so that only its constructor has to be replaced.
 */
public class AnvilContainer extends GenericContainer<AnvilContainer> {
    private static final int S3_PORT = 9000;
    private static final int CONSOLE_PORT = 9001;
    private static final String REGION = "us-east-1";
    private static final String SEED = "/seed";
    private static final Duration START_LIMIT = Duration.ofMinutes(3);

    private String userName = "anvil-test";
    private String password = randomSecret();

    /** @param image for example {@code localhost/anvil:0.1.0} */
    public AnvilContainer(String image) {
        this(DockerImageName.parse(image));
    }

    public AnvilContainer(DockerImageName image) {
        super(image);
        setCommand("up", "--ephemeral");
        addExposedPorts(S3_PORT, CONSOLE_PORT);
        // The line follows when the store is ready. Testcontainers would ask an HTTP port only once a second.
        waitingFor(Wait.forLogMessage("\\s*environment file .*\\s*", 1).withStartupTimeout(START_LIMIT));
    }

    /** Docker publishes the ports on all interfaces, so a known secret would open the store to the whole network. */
    private static String randomSecret() {
        byte[] secret = new byte[20];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    /** Sets the access key id. */
    public AnvilContainer withUserName(String value) {
        userName = value;
        return this;
    }

    /** Sets the secret access key, which is random by default. A reused container needs a fixed one. */
    public AnvilContainer withPassword(String value) {
        password = value;
        return this;
    }

    /** Creates buckets during the start. */
    public AnvilContainer withBuckets(String... names) {
        return withEnv("ANVIL_BUCKETS", String.join(",", names));
    }

    /**
     * Loads each subfolder as a bucket during the start.
     *
     * @param folder for example {@code MountableFile.forClasspathResource("buckets")}
     */
    public AnvilContainer withSeed(MountableFile folder) {
        return withCopyFileToContainer(folder, SEED).withEnv("ANVIL_SEED", SEED);
    }

    @Override
    protected void configure() {
        withEnv("ANVIL_ADMIN_CLIENT_ID", userName);
        withEnv("ANVIL_ADMIN_CLIENT_SECRET", password);
    }

    /** Returns the endpoint with an IP address, for which the SDKs of AWS use path-style requests. */
    public String getS3URL() {
        return url(S3_PORT);
    }

    public String getConsoleURL() {
        return url(CONSOLE_PORT);
    }

    public String getUserName() {
        return userName;
    }

    public String getPassword() {
        return password;
    }

    public String getRegion() {
        return REGION;
    }

    private String url(int port) {
        try {
            return "http://" + InetAddress.getByName(getHost()).getHostAddress() + ":" + getMappedPort(port);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("the host of the containers has no address: " + getHost(), e);
        }
    }
}
