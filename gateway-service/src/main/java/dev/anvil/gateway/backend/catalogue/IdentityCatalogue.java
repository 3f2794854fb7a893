package dev.anvil.gateway.backend.catalogue;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.model.IamErrorCode;
import dev.anvil.model.TenantId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The users, groups, roles and policies of all accounts. */
public interface IdentityCatalogue {
    /** The kinds of identities, as ARNs name them. */
    enum Kind {
        USER,
        GROUP,
        ROLE
    }

    /**
     * A user, group or role.
     *
     * @param boundaryArn the ARN of the permissions boundary, or empty
     */
    record Identity(String arn, PrincipalPolicies policies, List<Tag> tags, String boundaryArn) {
        public Identity {
            tags = List.copyOf(tags);
        }
    }

    /**
     * An action of the IAM API.
     *
     * @param userId the id in IAM of the calling user, or empty for other callers
     * @param caller the caller for the audit log
     */
    record Action(TenantId account, String name, Map<String, String> parameters, String userId, String caller) {
        public Action {
            parameters = Map.copyOf(parameters);
        }
    }

    /**
     * The result of an action.
     *
     * @param xml the content of the result element
     * @param error null if the action was executed
     */
    record Result(String xml, @Nullable IamErrorCode error, String errorMessage) {}

    Result execute(Action action);

    Optional<Identity> find(TenantId account, Kind kind, String name);

    /**
     * Returns whether a trust policy or bucket policy of the account may refer to a user or role with this name, which
     * need not exist.
     */
    boolean isReferencedByPolicies(TenantId account, String name);

    /** Returns the document of a managed policy. An empty version means the default one. */
    Optional<String> policy(TenantId account, String arn, String version);
}
