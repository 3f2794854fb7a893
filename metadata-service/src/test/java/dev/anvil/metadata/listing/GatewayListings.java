package dev.anvil.metadata.listing;

import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.PackedListingParser;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;

/** Listings as a gateway gets them: packed if possible, otherwise as rows. */
public record GatewayListings(ObjectLister lister) {
    public ObjectPage objects(ListQuery query) {
        return lister.packedObjects(query)
                .map(packed -> PackedListingParser.parse(packed, query.limit()))
                .orElseGet(() -> lister.objects(query));
    }

    public VersionPage versions(VersionQuery query) {
        return lister.versions(query);
    }
}
