package dev.anvil.client;

import java.time.Duration;

/** The command with which another machine joins the cluster. It can be used once. */
public record NodeInvitation(String command, Duration validity) {
    /** Does not contain the command, which is secret. */
    @Override
    public String toString() {
        return "NodeInvitation[hidden]";
    }
}
