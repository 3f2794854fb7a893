package dev.anvil.model.task;

/** Identifies a range of blobs in a pass of the rebalancing. It is the subject of a {@link TaskType#REBALANCE} task. */
public record RebalanceRangeId(long pass, int number) {
    public RebalanceRangeId {
        if (pass < 0 || number < 0) {
            throw new IllegalArgumentException("the numbers of a range cannot be negative: " + pass + "/" + number);
        }
    }

    public static RebalanceRangeId parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw new IllegalArgumentException("a range has the form PASS/RANGE, not '" + text + "'");
        }
        return new RebalanceRangeId(
                Long.parseLong(text.substring(0, slash)), Integer.parseInt(text.substring(slash + 1)));
    }

    @Override
    public String toString() {
        return pass + "/" + number;
    }
}
