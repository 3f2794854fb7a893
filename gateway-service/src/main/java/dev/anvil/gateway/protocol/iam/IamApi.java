package dev.anvil.gateway.protocol.iam;

import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Action;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Result;
import dev.anvil.gateway.protocol.query.AwsQueryApi;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.IamErrorCode;
import dev.anvil.s3.xml.XmlWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** The actions of IAM. */
@Component
final class IamApi implements AwsQueryApi {
    private static final Map<String, IamResourceType> RESOURCE_TYPES = new HashMap<>();

    static {
        for (IamResourceType resource : IamResourceType.values()) {
            resource.actions().forEach(action -> RESOURCE_TYPES.put(action, resource));
        }
    }

    private final IdentityCatalogue catalogue;
    private final IamAuthorizer authorizer;
    private final SimulatePolicyActions simulation;
    private final InvalidationListeners listeners;

    IamApi(
            IdentityCatalogue catalogue,
            IamAuthorizer authorizer,
            SimulatePolicyActions simulation,
            InvalidationListeners listeners) {
        this.catalogue = catalogue;
        this.authorizer = authorizer;
        this.simulation = simulation;
        this.listeners = listeners;
    }

    @Override
    public String service() {
        return "iam";
    }

    @Override
    public String namespace() {
        return "https://iam.amazonaws.com/doc/2010-05-08/";
    }

    @Override
    public Set<String> actions() {
        return RESOURCE_TYPES.keySet();
    }

    @Override
    public Consumer<XmlWriter> execute(AwsQueryRequest request) {
        if (!(request.caller() instanceof Caller.User caller)) {
            throw AwsQueryException.accessDenied("The request must be signed.");
        }
        IamResourceType resource = RESOURCE_TYPES.getOrDefault(request.action(), IamResourceType.ALL);
        authorizer.authorize(caller, request, resource);
        if (SimulatePolicyActions.ACTIONS.contains(request.action())) {
            return simulation.execute(caller, request);
        }
        Result result = catalogue.execute(new Action(
                caller.tenant().id(), request.action(), request.parameters(), caller.userId(), caller.description()));
        IamErrorCode error = result.error();
        if (error != null) {
            throw new AwsQueryException(error.httpStatus(), error.code(), result.errorMessage());
        }
        if (IamAuthorizer.isChange(request.action())) {
            listeners.identitiesChanged(caller.tenant().id());
        }
        return xml -> xml.fragment(result.xml());
    }
}
