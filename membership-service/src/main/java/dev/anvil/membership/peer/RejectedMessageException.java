package dev.anvil.membership.peer;

import dev.anvil.membership.gossip.MessageDropReason;

/** Thrown for a message that is dropped. It has no stack trace, because there may be many of them. */
final class RejectedMessageException extends Exception {
    private final MessageDropReason reason;

    RejectedMessageException(MessageDropReason reason) {
        super(reason.name(), null, false, false);
        this.reason = reason;
    }

    MessageDropReason reason() {
        return reason;
    }
}
