package dev.anvil.datafolder;

/** The names in {@code anvil.env}, which is for clients, and in {@code node.env}, which adds what a node needs. */
public final class InstanceVariables {
    public static final String ENDPOINT = "ANVIL_ENDPOINT";
    /** The certificate authority of the endpoint; only in profiles and the environment. */
    public static final String CA_FILE = "ANVIL_CA_FILE";

    public static final String S3_ENDPOINT = "ANVIL_S3_ENDPOINT";
    /** The address of S3 for other machines; only with HTTPS, or if it is configured. */
    public static final String PUBLIC_URL = "ANVIL_PUBLIC_URL";

    public static final String CONSOLE = "ANVIL_CONSOLE";
    public static final String MANAGEMENT = "ANVIL_MANAGEMENT";
    public static final String CLUSTER = "ANVIL_CLUSTER";

    /** The address of the node for other machines; only if they can join it. */
    public static final String NETWORK = "ANVIL_NETWORK";

    public static final String ACCESS_KEY_ID = "AWS_ACCESS_KEY_ID";
    public static final String SECRET_ACCESS_KEY = "AWS_SECRET_ACCESS_KEY";
    public static final String SESSION_TOKEN = "AWS_SESSION_TOKEN";
    public static final String REGION = "AWS_DEFAULT_REGION";

    /** The region again, under the name that a second node expects. */
    public static final String NODE_REGION = "REGION";

    public static final String GLOBAL_DATABASE_URL = "GLOBAL_DATABASE_URL";
    public static final String REGIONAL_DATABASE_URL = "REGIONAL_DATABASE_URL";
    public static final String JWT_SECRET = "JWT_SECRET";
    public static final String SECRET_ENCRYPTION_KEY = "ANVIL_SECRET_ENCRYPTION_KEY";
    public static final String SECRET_DECRYPTION_KEYS = "ANVIL_SECRET_DECRYPTION_KEYS";
    public static final String CLUSTER_SECRET = "ANVIL_CLUSTER_SECRET";

    private InstanceVariables() {}
}
