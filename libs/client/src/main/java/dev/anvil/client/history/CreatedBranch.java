package dev.anvil.client.history;

import dev.anvil.api.v1.BranchCredentials;
import dev.anvil.api.v1.CreateBranchResponse;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A new branch, with its credentials if they were requested. The server returns them only once. */
public record CreatedBranch(Branch branch, @Nullable Credentials credentials) {
    /** An access key. The session token may be empty. */
    public record Credentials(String accessKeyId, String secretAccessKey, String sessionToken, Instant expires) {
        /** Contains no secret. */
        @Override
        public String toString() {
            return "Credentials[" + accessKeyId + "]";
        }
    }

    static CreatedBranch of(CreateBranchResponse message) {
        BranchCredentials keys = message.getCredentials();
        return new CreatedBranch(
                Branch.of(message.getBranch()),
                message.hasCredentials()
                        ? new Credentials(
                                keys.getAccessKeyId(),
                                keys.getSecretAccessKey(),
                                keys.getSessionToken(),
                                TimeProtoConverter.instant(keys.getExpires()))
                        : null);
    }
}
