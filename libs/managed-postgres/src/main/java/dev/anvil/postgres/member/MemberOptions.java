package dev.anvil.postgres.member;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.Roster;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import java.io.IOException;
import java.util.List;

/**
 * What a member must know about its instance.
 *
 * @param address at which other nodes reach this one
 */
public record MemberOptions(DatabaseOptions instance, String address, ServiceChannelFactory channels) {
    DataFolder folder() {
        return instance.folder();
    }

    CatalogueMember member(String id) {
        return new CatalogueMember(id, address, instance.nodeName());
    }

    List<String> otherSeeds() {
        return instance.seeds().stream().filter(seed -> !seed.equals(address)).toList();
    }

    /** With these seeds, a node whose folder {@code postgres} is lost asks the others instead of starting empty. */
    void rememberMembers(Roster roster) throws IOException {
        List<String> others = roster.members().stream()
                .map(CatalogueMember::address)
                .filter(member -> !member.equals(address))
                .distinct()
                .toList();
        if (!others.isEmpty()) {
            instance.settings().rememberMembers(others);
        }
    }
}
