package dev.anvil.metadata.iam;

import dev.anvil.model.IamErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The result of an action.
 *
 * @param xml the content of the result element, empty after an error
 * @param error the error, or null if the action was executed
 */
public record IamActionResponse(String xml, @Nullable IamErrorCode error, String message) {
    static IamActionResponse of(String xml) {
        return new IamActionResponse(xml, null, "");
    }

    static IamActionResponse of(IamErrorCode error, String message) {
        return new IamActionResponse("", error, message);
    }
}
