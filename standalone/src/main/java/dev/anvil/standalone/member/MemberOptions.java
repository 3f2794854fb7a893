package dev.anvil.standalone.member;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.Roster;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SettingsFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a member must know about its instance.
 *
 * @param address at which other nodes reach this one
 * @param seeds nodes that know the catalogue, for the first start; the first of them may create it
 */
public record MemberOptions(
        DataFolder folder,
        String address,
        String name,
        List<String> seeds,
        Map<String, String> environment,
        ServiceChannelFactory channels) {
    CatalogueMember member(String id) {
        return new CatalogueMember(id, address, name);
    }

    List<String> otherSeeds() {
        return seeds.stream().filter(seed -> !seed.equals(address)).toList();
    }

    /** With these seeds, a node whose folder {@code postgres} is lost asks the others instead of starting empty. */
    void rememberMembers(Roster roster) throws IOException {
        String others = roster.members().stream()
                .map(CatalogueMember::address)
                .filter(member -> !member.equals(address))
                .distinct()
                .collect(Collectors.joining(","));
        if (!others.isEmpty()) {
            SettingsFile.update(folder, file -> file.with(RememberedOptions.CATALOGUE, others));
        }
    }

    @Override
    public String toString() {
        return "MemberOptions[" + address + "]";
    }
}
