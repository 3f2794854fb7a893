package dev.anvil.gateway.protocol.iam;

import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.RegionName;
import dev.anvil.policy.EffectivePermissions;
import dev.anvil.policy.RequestPrincipal;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.xml.XmlWriter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Lets administrators of the installation use IAM in any account, with the permissions of its root user. */
@Component
public final class AdministratorIamExecutor {
    private final IamApi iam;
    private final RegionName region;
    private final InstantSource clock;

    AdministratorIamExecutor(IamApi iam, RegionName region, InstantSource clock) {
        this.iam = iam;
        this.region = region;
        this.clock = clock;
    }

    public static boolean isChange(String action) {
        return IamAuthorizer.isChange(action);
    }

    /**
     * Returns the result as XML.
     *
     * @param administrator appears in the audit log; its admin role must have been checked
     */
    public String execute(Caller.User administrator, Tenant account, String action, Map<String, String> parameters) {
        if (!iam.actions().contains(action)) {
            throw ServiceFailure.invalid("IAM has no action '" + action + "'");
        }
        Caller.User root = new Caller.User(
                administrator.id(),
                administrator.name(),
                account,
                administrator.accessKeyId(),
                // For the audit log, as with the other calls of the administration API.
                administrator.tenant().name() + "/" + administrator.name() + " (" + administrator.accessKeyId() + ")"
                        + administrator.startedBy(),
                administrator.userId(),
                true,
                EffectivePermissions.ROOT,
                RequestPrincipal.user(account.accountNames(), administrator.name()),
                List.of(),
                null,
                null);
        RequestOrigin origin = new RequestOrigin("https", "", "/", "", region, false);
        try {
            Consumer<XmlWriter> result =
                    iam.execute(new AwsQueryRequest("", clock.instant(), origin, root, action, parameters));
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            XmlWriter xml = new XmlWriter(bytes).open(action + "Result");
            result.accept(xml);
            xml.close().finish();
            return bytes.toString(StandardCharsets.UTF_8);
        } catch (AwsQueryException e) {
            throw switch (e.status()) {
                case 403 -> RefusalReason.ACCESS_DENIED.failure(e.text(), e);
                case 404 -> RefusalReason.NOT_FOUND.failure(e.text(), e);
                case 409 -> new ServiceFailure(ServiceFailure.Kind.PRECONDITION, e.code(), e.text(), e);
                default -> new ServiceFailure(ServiceFailure.Kind.INVALID, e.code(), e.text(), e);
            };
        }
    }
}
