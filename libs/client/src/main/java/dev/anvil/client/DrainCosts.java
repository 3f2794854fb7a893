package dev.anvil.client;

import dev.anvil.admin.v1.GetDrainPreviewResponse;
import dev.anvil.admin.v1.GetRedundancyResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;

/** Describes what the drain of a node or a drive costs. */
public final class DrainCosts {
    private DrainCosts() {}

    /** Returns the costs for people, without the obstacle. */
    public static List<String> sentences(GetDrainPreviewResponse preview, LongFunction<String> bytes) {
        if (preview.getRemainingDrives() == 0) {
            return List.of();
        }
        List<String> sentences = new ArrayList<>();
        sentences.add("The drain writes " + bytes.apply(preview.getWrittenBytes()) + " to "
                + count(preview.getRemainingDrives(), "remaining drive")
                + (preview.getRewrittenObjects() > 0
                        ? ", and gives " + count(preview.getRewrittenObjects(), "object") + " fewer shards."
                        : "."));
        sentences.add("Of the " + bytes.apply(preview.getTotalBytes()) + " there, objects then use "
                + change(bytes.apply(preview.getUsedBytesBefore()), bytes.apply(preview.getUsedBytesAfter())));
        sentences.add("Objects are stored as " + change(preview.getSchemeBefore(), preview.getSchemeAfter()));
        sentences.add("With all drives working and all shards in place, they survive the loss of "
                + change(text(preview.getSurvivesBefore()), text(preview.getSurvivesAfter())));
        sentences.addAll(preview.getWarningsList());
        return sentences;
    }

    private static String change(String before, String after) {
        return after + (after.equals(before) ? ", as before." : " (before: " + before + ").");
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
