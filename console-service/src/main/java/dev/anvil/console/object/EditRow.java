package dev.anvil.console.object;

import dev.anvil.api.v1.Edit;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An edit on the page of a file.
 *
 * @param existed whether the edit before it is known to have left a file
 */
public record EditRow(Edit edit, boolean existed) {
    static List<EditRow> of(List<Edit> newestFirst) {
        return IntStream.range(0, newestFirst.size())
                .mapToObj(i -> new EditRow(
                        newestFirst.get(i),
                        i + 1 < newestFirst.size() && newestFirst.get(i + 1).getKind() != Edit.Kind.DELETED))
                .toList();
    }

    public boolean isDeletion() {
        return edit.getKind() == Edit.Kind.DELETED;
    }

    public String action() {
        return switch (edit.getKind()) {
            case WRITTEN -> existed ? "Replaced" : "Written";
            case UPDATED -> "Tags or grants changed";
            case DELETED -> edit.getSize() > 0 && !edit.getVersionId().equals("null") ? "Version deleted" : "Deleted";
            case UNDELETED -> "Brought back";
            case KIND_UNSPECIFIED, UNRECOGNIZED -> "Changed";
        };
    }
}
