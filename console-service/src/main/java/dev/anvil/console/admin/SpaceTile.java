package dev.anvil.console.admin;

import dev.anvil.client.AdminClient;
import dev.anvil.client.StoreHealth;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.SpaceFormatter;

/** The texts of the tile about the space. They are empty while the store does not answer. */
public record SpaceTile(boolean almostFull, String room, String limits, String use) {
    static SpaceTile of(DriveSpace space, AdminClient server) {
        return StoreHealth.space(server)
                .map(use -> new SpaceTile(
                        space.isAlmostFull(use.getUnusableBytes()),
                        "Room for " + SpaceFormatter.roomInBrief(use) + " of files",
                        SpaceFormatter.limits(use),
                        SpaceFormatter.use(use)))
                .orElseGet(() -> new SpaceTile(space.isAlmostFull(0), "", "", ""));
    }
}
