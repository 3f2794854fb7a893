package dev.anvil.runtime.database;

import java.sql.SQLTransientConnectionException;

/** The catalogue has no primary that this node reaches. The message is meant for clients too. */
public final class NoPrimaryException extends SQLTransientConnectionException {
    private static final long serialVersionUID = 1;

    public NoPrimaryException(String reason) {
        super(reason, "08001");
    }
}
