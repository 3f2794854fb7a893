package dev.anvil.gateway.security.auth;

/** The actions that short policies can allow. */
public enum ShortAction {
    BUCKET_CREATE("bucket:create"),
    BUCKET_READ("bucket:read"),
    BUCKET_WRITE("bucket:write"),
    BUCKET_DELETE("bucket:delete"),
    BUCKET_LIST("bucket:list"),
    OBJECT_READ("object:read"),
    OBJECT_WRITE("object:write"),
    OBJECT_DELETE("object:delete"),
    OBJECT_LIST("object:list"),
    /**
     * Deleting versions with retention in governance mode, and shortening that retention. Only policies for all object
     * actions include it.
     */
    OBJECT_BYPASS_GOVERNANCE("object:bypass-governance"),
    /** Storing replicas, whose ids and times the client chooses. Only policies for all object actions include it. */
    OBJECT_REPLICATE("object:replicate"),
    /** Reading deleted and overwritten objects, and snapshots. */
    OBJECT_READ_HISTORY("object:read-history"),
    OBJECT_RESTORE("object:restore"),
    BUCKET_SNAPSHOT("bucket:snapshot"),
    BUCKET_BRANCH("bucket:branch"),
    BUCKET_MERGE("bucket:merge"),
    /** Changing the retention and the schedules, locking and deleting snapshots, and bringing deleted buckets back. */
    BUCKET_MANAGE_HISTORY("bucket:manage-history"),
    /** An action on the bucket, so that no permission for objects alone can destroy their history. */
    BUCKET_PURGE("bucket:purge");

    private final String policyName;

    ShortAction(String policyName) {
        this.policyName = policyName;
    }

    /** The name in policies. */
    public String policyName() {
        return policyName;
    }

    boolean concernsHistory() {
        return switch (this) {
            case OBJECT_READ_HISTORY,
                    OBJECT_RESTORE,
                    BUCKET_SNAPSHOT,
                    BUCKET_BRANCH,
                    BUCKET_MERGE,
                    BUCKET_MANAGE_HISTORY,
                    BUCKET_PURGE -> true;
            default -> false;
        };
    }

    /** Whether the resource of the action is an object and not a bucket. */
    public boolean isObjectAction() {
        return policyName.startsWith("object:") && this != OBJECT_LIST;
    }
}
