// SPDX-License-Identifier: Apache-2.0
package dev.anvil.client;

import dev.anvil.admin.v1.GetDrainPreviewResponse;
import dev.anvil.admin.v1.GetRedundancyResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;

/**
 * What the drain of a node or a drive costs. The used and total bytes are those of the remaining drives.
 *
 * @param obstacle why the drain is refused; empty if it can begin
 * @param needsConsent whether it rewrites objects or lowers the redundancy
 * @param redundancy sentences about the scheme and the failures that objects survive
 */
public record DrainPreview(
        String obstacle,
        boolean needsConsent,
        int remainingDrives,
        long rewrittenObjects,
        long writtenBytes,
        long usedBytesBefore,
        long usedBytesAfter,
        long totalBytes,
        List<String> redundancy) {
    static DrainPreview of(GetDrainPreviewResponse response) {
        List<String> redundancy = new ArrayList<>();
        redundancy.add("Objects are stored as " + change(response.getSchemeBefore(), response.getSchemeAfter()));
        redundancy.add("They survive the loss of "
                + change(text(response.getSurvivesBefore()), text(response.getSurvivesAfter())));
        redundancy.addAll(response.getWarningsList());
        return new DrainPreview(
                response.getObstacle(),
                response.getNeedsConsent(),
                response.getRemainingDrives(),
                response.getRewrittenObjects(),
                response.getWrittenBytes(),
                response.getUsedBytesBefore(),
                response.getUsedBytesAfter(),
                response.getTotalBytes(),
                List.copyOf(redundancy));
    }

    /** Returns the costs for people, without the obstacle. */
    public List<String> sentences(LongFunction<String> bytes) {
        if (remainingDrives == 0) {
            return List.of();
        }
        List<String> sentences = new ArrayList<>();
        sentences.add("The drain writes " + bytes.apply(writtenBytes) + " to "
                + count(remainingDrives, "remaining drive")
                + (rewrittenObjects > 0 ? ", and gives " + count(rewrittenObjects, "object") + " fewer shards." : "."));
        sentences.add("Of the " + bytes.apply(totalBytes) + " there, objects then use "
                + change(bytes.apply(usedBytesBefore), bytes.apply(usedBytesAfter)));
        sentences.addAll(redundancy);
        return sentences;
    }

    private static String change(String before, String after) {
        return after + (after.equals(before) ? ", as now." : " (now: " + before + ").");
    }

    private static String text(GetRedundancyResponse.Survives survives) {
        return (survives.getDisks() > 0 ? count(survives.getDisks(), "disk") : "no disk")
                + (survives.getNodes() > 0 ? " or " + count(survives.getNodes(), "node") : "")
                + (survives.getZones() > 0 ? " or " + count(survives.getZones(), "zone") : "");
    }

    private static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }
}
