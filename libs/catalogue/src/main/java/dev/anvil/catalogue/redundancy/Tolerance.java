// SPDX-License-Identifier: Apache-2.0
package dev.anvil.catalogue.redundancy;

/** How many more disks, or nodes, or zones may fail at the same time, whichever they are. */
public record Tolerance(int disks, int nodes, int zones) {
    public static final Tolerance NONE = new Tolerance(0, 0, 0);

    /** Too many drives have failed already. */
    public static final Tolerance UNREADABLE = new Tolerance(-1, -1, -1);

    public boolean isReadable() {
        return disks >= 0;
    }

    public Tolerance min(Tolerance other) {
        return new Tolerance(Math.min(disks, other.disks), Math.min(nodes, other.nodes), Math.min(zones, other.zones));
    }
}
