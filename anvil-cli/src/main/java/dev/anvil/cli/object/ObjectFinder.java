package dev.anvil.cli.object;

import dev.anvil.api.v1.ListObjectsResponse;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.client.ObjectServiceClient;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.model.CommandFailure;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** Looks up single objects. Its failures name the object. */
record ObjectFinder(ObjectServiceClient objects) {
    TransferItem.StoredObject find(TransferLocation.Remote location, String versionId) {
        if (location.key().isEmpty()) {
            throw needsRecursive(location);
        }
        try {
            return new TransferItem.StoredObject(
                    location.bucket(), objects.head(location.bucket(), location.key(), versionId), versionId);
        } catch (StatusRuntimeException e) {
            throw switch (RefusalReasonTrailer.reasonOf(e)) {
                case "NO_SUCH_KEY", "NO_SUCH_VERSION" -> missing(location, versionId);
                case "METHOD_NOT_ALLOWED" ->
                    new CommandFailure(
                            "version " + versionId + " of " + location + " is a delete marker, which has no content",
                            e);
                default -> failure(location, e);
            };
        }
    }

    CommandFailure missing(TransferLocation.Remote location, String versionId) {
        if (!versionId.isEmpty()) {
            return new CommandFailure(location + " has no version " + versionId + ": `anvil ls --versions "
                    + ShellArgumentQuoter.of(location.toString()) + "` lists them");
        }
        return hasContent(location.asFolder())
                ? needsRecursive(location)
                : new CommandFailure(location + " does not exist");
    }

    private boolean hasContent(TransferLocation.Remote folder) {
        try {
            ListObjectsResponse page = objects.list(folder.bucket(), folder.key(), "/", "");
            return !page.getObjectsList().isEmpty()
                    || !page.getCommonPrefixesList().isEmpty();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
                return false;
            }
            throw failure(folder, e);
        }
    }

    static CommandFailure needsRecursive(TransferLocation location) {
        return new CommandFailure(location + " is a folder: cp, mv and rm need -r for it");
    }

    static CommandFailure failure(Object subject, Exception cause) {
        return new CommandFailure(subject + ": " + ErrorMessageFormatter.of(cause), cause);
    }
}
