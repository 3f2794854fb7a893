package dev.anvil.cli.manifest;

import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.ManifestClient.Action;
import dev.anvil.client.TenantInfo;
import dev.anvil.client.XmlResponseElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A tenant that is read or changed.
 *
 * @param stored null if the tenant is still to be created
 * @param isOwn whether the caller belongs to it
 */
record ManifestTenant(
        AdminServiceClient server,
        String name,
        String accountId,
        @Nullable TenantInfo stored,
        boolean isOwn) {
    boolean exists() {
        return stored != null;
    }

    /** Returns how reports name a part of this tenant. */
    String subject(String kind, String part) {
        return kind + " " + (isOwn ? "" : name + "/") + part;
    }

    XmlResponseElement read(String action, Map<String, String> parameters) {
        return read(action, parameters, "");
    }

    XmlResponseElement read(String action, Map<String, String> parameters, String confirmation) {
        return server.manifests()
                .execute(name, List.of(new Action(action, parameters)), confirmation)
                .getFirst();
    }

    /** Returns all pages of a list of IAM. */
    List<XmlResponseElement> pages(String action) {
        List<XmlResponseElement> pages = new ArrayList<>();
        String marker = "";
        do {
            pages.add(read(action, Map.of("Marker", marker)));
            marker = pages.getLast().text("Marker");
        } while (!marker.isEmpty());
        return pages;
    }
}
