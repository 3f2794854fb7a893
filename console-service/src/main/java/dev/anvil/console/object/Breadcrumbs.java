package dev.anvil.console.object;

import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.client.BucketOverview;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import java.util.List;
import java.util.function.Predicate;
import org.springframework.ui.Model;

/** Decides which parts of a path are links. A person with access to one folder cannot open those above it. */
final class Breadcrumbs {
    private static final int MAX_CHECKS = 8;

    private Breadcrumbs() {}

    /**
     * Sets {@code closedCrumbs}.
     *
     * @param overview the permissions in this folder
     */
    static void add(Folder folder, BucketOverview overview, BucketServiceBlockingStub buckets, Model model) {
        model.addAttribute(
                "closedCrumbs",
                countClosed(
                        folder,
                        prefix -> prefix.equals(folder.prefix())
                                ? opensFolder(overview)
                                : EmptyIfAccessDenied.get(
                                                () -> opensFolder(BucketOverview.of(buckets, folder.bucket(), prefix)))
                                        .orElse(false)));
    }

    /** Returns how many folders at the beginning of the path cannot be opened. Most people need one check. */
    static int countClosed(Folder folder, Predicate<String> mayOpen) {
        List<Folder.Crumb> crumbs = folder.crumbs();
        int closed = 0;
        while (closed < Math.min(crumbs.size(), MAX_CHECKS)
                && !mayOpen.test(crumbs.get(closed).prefix())) {
            closed++;
        }
        return closed;
    }

    /** People who may only upload have a page too. */
    private static boolean opensFolder(BucketOverview overview) {
        return overview.allows("object:list") || overview.allows("object:write");
    }
}
