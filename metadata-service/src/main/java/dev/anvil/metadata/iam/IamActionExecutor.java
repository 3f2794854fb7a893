package dev.anvil.metadata.iam;

import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.PredefinedPolicy;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.model.IamErrorCode;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Executes the actions of the IAM API, each in one transaction. Changes of one account are executed one after the
 * other, so that an action can check quotas and references before it changes something.
 */
@GlobalComponent
public final class IamActionExecutor {
    /** The names of parameters that tell which users, groups, roles, policies and access keys are concerned. */
    private static final Pattern IDENTIFIER = Pattern.compile(".*(Name|Arn|Id|ID|PermissionsBoundary)");

    private static final int MAX_BATCH_RESULT_CHARACTERS = 4 << 20;

    private final Map<String, IamActionHandler> actions = new HashMap<>();
    private final TenantStore tenants;
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final AuditLog audit;

    IamActionExecutor(
            List<IamActionFamily> families,
            TenantStore tenants,
            @Global JdbcClient jdbc,
            @Global TransactionTemplate transactions,
            AuditLog audit) {
        families.forEach(family -> actions.putAll(family.actions()));
        this.tenants = tenants;
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.audit = audit;
    }

    /**
     * Executes an action and returns its result or error.
     *
     * @param userId the id in IAM of the calling user, or empty if the caller is not a user
     * @param caller the caller for the audit log, with the person who started its session
     */
    public IamActionResponse execute(
            TenantId account, String name, Map<String, String> parameters, String userId, String caller) {
        IamActionHandler action = actions.get(name);
        if (action == null) {
            return IamActionResponse.of(IamErrorCode.INVALID_ACTION, "Could not find operation " + name);
        }
        try {
            return transactions.execute(_ -> {
                boolean change = isChange(name);
                if (change) {
                    lock(account);
                }
                TenantDetails tenant = tenants.getById(account);
                IamXmlWriter xml = new IamXmlWriter();
                IamCall call = new IamCall(tenant, parameters, userId);
                action.execute(call, xml);
                if (change) {
                    call.requireAllRead();
                    audit.addEntryAs(caller, "iam:" + name, tenant.name().value(), detail(call.audited()));
                }
                return IamActionResponse.of(xml.toString());
            });
        } catch (IamFailure failure) {
            return IamActionResponse.of(failure.code(), failure.reason());
        } catch (DuplicateKeyException _) {
            // A user was created at the same time, or has the name of the root user.
            return IamActionResponse.of(IamErrorCode.ENTITY_ALREADY_EXISTS, "The name is already in use.");
        } catch (ServiceFailure failure) {
            if (failure.is(RefusalReason.LAST_ADMIN)) {
                return IamActionResponse.of(IamErrorCode.DELETE_CONFLICT, failure.reason());
            }
            throw failure;
        }
    }

    /** An action of a batch. */
    public record Action(String name, Map<String, String> parameters) {}

    /**
     * Executes actions in one transaction, which is rolled back if one is refused. Its response is then the last one.
     *
     * @param account is called within the transaction, so that a dry run can create the tenant
     */
    public List<IamActionResponse> executeAll(
            Supplier<TenantId> account, List<Action> batch, boolean dryRun, String userId, String caller) {
        return transactions.execute(transaction -> {
            if (dryRun) {
                transaction.setRollbackOnly();
            }
            TenantId tenant = account.get();
            List<IamActionResponse> responses = new ArrayList<>();
            long characters = 0;
            for (Action action : batch) {
                IamActionResponse response = characters > MAX_BATCH_RESULT_CHARACTERS
                        ? IamActionResponse.of(IamErrorCode.LIMIT_EXCEEDED, "The results are too large for one batch.")
                        : executeInBatch(tenant, action, userId, caller);
                responses.add(response);
                characters += response.xml().length();
                if (response.error() != null) {
                    transaction.setRollbackOnly();
                    break;
                }
            }
            return responses;
        });
    }

    private IamActionResponse executeInBatch(TenantId tenant, Action action, String userId, String caller) {
        try {
            return execute(tenant, action.name(), action.parameters(), userId, caller);
        } catch (ServiceFailure failure) {
            if (failure.kind() == ServiceFailure.Kind.UNAVAILABLE || failure.kind() == ServiceFailure.Kind.INTERNAL) {
                throw failure;
            }
            return IamActionResponse.of(IamErrorCode.VALIDATION_ERROR, failure.message());
        }
    }

    /** Returns the document of a managed policy. An empty version means the default one. */
    public Optional<String> policyDocument(TenantId account, String arn, String version) {
        return PredefinedPolicy.findByArn(arn)
                .map(PredefinedPolicy::document)
                .or(() -> jdbc.sql("""
                    select document from managed_policy join policy_version using (arn)
                    where arn = :arn and tenant_id = :tenant
                        and 'v' || version = coalesce(nullif(:version, ''), 'v' || default_version)\
                    """)
                        .param("arn", arn)
                        .param("tenant", account.value())
                        .param("version", version)
                        .query(String.class)
                        .optional());
    }

    /** Read-only actions begin with Get or List. */
    private static boolean isChange(String name) {
        return !name.startsWith("Get") && !name.startsWith("List");
    }

    private void lock(TenantId account) {
        jdbc.sql("select 1 from tenant where tenant_id = ? for no key update")
                .param(account.value())
                .query(Integer.class)
                .list();
    }

    /** Names and ids come first, because the audit log cuts long entries. Secrets are hidden. */
    private static String detail(Map<String, String> audited) {
        return audited.entrySet().stream()
                .sorted(Comparator.comparing(
                        entry -> !IDENTIFIER.matcher(entry.getKey()).matches()))
                .map(entry -> entry.getKey() + "=" + entry.getValue().replace('\0', ' '))
                .collect(Collectors.joining(", "));
    }
}
