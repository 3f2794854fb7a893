package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.model.VersionId;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Optional;

/** The parameter {@code versionId}. */
public final class VersionParameter {
    public static final String NAME = "versionId";
    private static final int UUID_LENGTH = 36;

    private VersionParameter() {}

    public static Optional<VersionId> of(S3RequestContext context) {
        return context.parameter(NAME).map(VersionParameter::parse);
    }

    /** Accepts hyphens, because MinIO's version ids have them, and objects that came from there keep their ids. */
    public static VersionId parse(String parameter) {
        String text = parameter.length() == UUID_LENGTH ? parameter.replace("-", "") : parameter;
        if (!VersionId.isValid(text)) {
            throw S3ErrorException.invalidArgument(
                    text.isEmpty() ? "Version id cannot be the empty string" : "Invalid version id specified",
                    NAME,
                    parameter);
        }
        return new VersionId(text);
    }
}
