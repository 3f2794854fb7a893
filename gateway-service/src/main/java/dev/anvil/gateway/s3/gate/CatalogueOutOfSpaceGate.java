package dev.anvil.gateway.s3.gate;

import dev.anvil.gateway.catalogue.CatalogueAvailability;
import dev.anvil.gateway.s3.AuthorizedRequestCheck;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.EnumSet;
import java.util.Set;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Refuses uploads before their body is read if the catalogue would refuse to store them. It refuses all other additions
 * itself.
 */
@Component
@Order(4)
final class CatalogueOutOfSpaceGate implements AuthorizedRequestCheck {
    private static final Set<S3Operation> UPLOADS = EnumSet.of(
            S3Operation.PUT_OBJECT, S3Operation.POST_OBJECT, S3Operation.UPLOAD_PART, S3Operation.UPLOAD_PART_COPY);

    private final CatalogueAvailability catalogue;

    CatalogueOutOfSpaceGate(CatalogueAvailability catalogue) {
        this.catalogue = catalogue;
    }

    @Override
    public void check(S3Request request) {
        if (catalogue.isFull() && UPLOADS.contains(request.context().operation())) {
            throw new S3ErrorException(S3ErrorCode.INSUFFICIENT_STORAGE);
        }
    }
}
