package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.model.IamErrorCode;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Actions for OpenID Connect providers. */
@GlobalComponent
final class OidcProviderActions implements IamActionFamily {
    private static final Pattern URL = Pattern.compile("https?://[A-Za-z0-9._~:/%+-]{1,240}");
    private static final int MAX_CLIENT_IDS = 100;
    private static final int MAX_CLIENT_ID_LENGTH = 255;
    private static final int MAX_THUMBPRINTS = 5;
    private static final int THUMBPRINT_LENGTH = 40;

    private final OidcProviderRows rows;
    private final JdbcAggregateOperations aggregates;
    private final InstantSource clock;
    private final IamTagRows tags;

    OidcProviderActions(
            OidcProviderRows rows, JdbcAggregateOperations aggregates, @Global JdbcClient jdbc, InstantSource clock) {
        this.rows = rows;
        this.aggregates = aggregates;
        this.clock = clock;
        this.tags = new IamTagRows(jdbc, "provider_tag", "arn");
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("CreateOpenIDConnectProvider", this::create),
                entry("GetOpenIDConnectProvider", this::get),
                entry("ListOpenIDConnectProviders", this::list),
                entry("DeleteOpenIDConnectProvider", (call, _) -> aggregates.delete(provider(call))),
                entry("AddClientIDToOpenIDConnectProvider", this::addClientId),
                entry("RemoveClientIDFromOpenIDConnectProvider", this::removeClientId),
                entry("UpdateOpenIDConnectProviderThumbprint", this::updateThumbprints),
                entry(
                        "TagOpenIDConnectProvider",
                        (call, _) -> tags.add(provider(call).arn(), call.tags())),
                entry(
                        "UntagOpenIDConnectProvider",
                        (call, _) -> tags.remove(provider(call).arn(), call.members("TagKeys"))),
                entry(
                        "ListOpenIDConnectProviderTags",
                        (call, result) -> tags.list(call, result, provider(call).arn())));
    }

    private void create(IamCall call, IamXmlWriter result) {
        String url = call.text("Url");
        if (!URL.matcher(url).matches()) {
            throw new IamFailure(IamErrorCode.INVALID_INPUT, "Url is not the URL of an issuer: https://HOST/PATH");
        }
        List<String> existing = rows.arns(call.tenant());
        IamQuota.PROVIDERS.require(existing.size() + 1, "OpenID Connect providers");
        String arn = "arn:aws:iam::" + call.accountId() + ":oidc-provider/" + url.substring(url.indexOf("://") + 3);
        if (existing.contains(arn)) {
            throw new IamFailure(IamErrorCode.ENTITY_ALREADY_EXISTS, "Provider with url " + url + " already exists.");
        }
        OidcProvider _ = aggregates.insert(new OidcProvider(
                arn,
                call.tenant(),
                url,
                clientIds(call.members("ClientIDList").stream()),
                thumbprints(call),
                clock.instant()));
        tags.add(arn, call.tags());
        result.text("OpenIDConnectProviderArn", arn);
    }

    private static List<String> clientIds(Stream<String> ids) {
        List<String> distinct = ids.distinct().toList();
        if (distinct.size() > MAX_CLIENT_IDS) {
            throw new IamFailure(IamErrorCode.LIMIT_EXCEEDED, "Cannot exceed quota for client ids: " + MAX_CLIENT_IDS);
        }
        if (distinct.stream().anyMatch(id -> id.length() > MAX_CLIENT_ID_LENGTH)) {
            throw new IamFailure(
                    IamErrorCode.INVALID_INPUT,
                    "A client id must have at most " + MAX_CLIENT_ID_LENGTH + " characters");
        }
        return distinct;
    }

    private static List<String> thumbprints(IamCall call) {
        List<String> thumbprints = call.members("ThumbprintList");
        if (thumbprints.size() > MAX_THUMBPRINTS
                || thumbprints.stream().anyMatch(thumbprint -> thumbprint.length() != THUMBPRINT_LENGTH)) {
            throw new IamFailure(
                    IamErrorCode.INVALID_INPUT,
                    "ThumbprintList must have at most " + MAX_THUMBPRINTS + " thumbprints of " + THUMBPRINT_LENGTH
                            + " characters");
        }
        return thumbprints;
    }

    private OidcProvider provider(IamCall call) {
        String arn = call.text("OpenIDConnectProviderArn");
        return rows.findByArn(arn)
                .filter(provider -> provider.tenantId().equals(call.tenant()))
                .orElseThrow(() ->
                        new IamFailure(IamErrorCode.NO_SUCH_ENTITY, "OpenIDConnect Provider not found for arn " + arn));
    }

    private void get(IamCall call, IamXmlWriter result) {
        OidcProvider provider = provider(call);
        result.text("Url", provider.url())
                .texts("ClientIDList", provider.clientIds())
                .texts("ThumbprintList", provider.thumbprints())
                .time("CreateDate", provider.created());
        tags.write(result, provider.arn());
    }

    private void list(IamCall call, IamXmlWriter result) {
        result.list("OpenIDConnectProviderList", rows.arns(call.tenant()), (item, arn) -> item.text("Arn", arn));
    }

    private void addClientId(IamCall call, IamXmlWriter result) {
        OidcProvider provider = provider(call);
        save(provider.withClientIds(
                clientIds(Stream.concat(provider.clientIds().stream(), Stream.of(call.text("ClientID"))))));
    }

    private void removeClientId(IamCall call, IamXmlWriter result) {
        OidcProvider provider = provider(call);
        String removed = call.text("ClientID");
        save(provider.withClientIds(
                provider.clientIds().stream().filter(id -> !id.equals(removed)).toList()));
    }

    private void updateThumbprints(IamCall call, IamXmlWriter result) {
        save(provider(call).withThumbprints(thumbprints(call)));
    }

    private void save(OidcProvider provider) {
        OidcProvider _ = aggregates.update(provider);
    }
}
