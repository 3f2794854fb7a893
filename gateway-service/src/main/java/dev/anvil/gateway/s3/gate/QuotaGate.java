package dev.anvil.gateway.s3.gate;

import dev.anvil.gateway.admission.QuotaGuard;
import dev.anvil.gateway.s3.AuthorizedRequestCheck;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestContext;
import dev.anvil.gateway.s3.archive.ArchiveExtraction;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Checks the quota before an upload. Copies and bodies without a declared length pass unless the quota is exhausted;
 * what they write is checked before its commit.
 */
@Component
@Order(3)
final class QuotaGate implements AuthorizedRequestCheck {
    private final QuotaGuard guard;

    QuotaGate(QuotaGuard guard) {
        this.guard = guard;
    }

    @Override
    public void check(S3Request request) {
        if (!(request instanceof S3Request.WithBucket target)) {
            return;
        }
        S3RequestContext context = request.context();
        switch (context.operation()) {
            case PUT_OBJECT -> {
                // The files of an archive are admitted one by one.
                if (!ArchiveExtraction.isRequested(context.headers())) {
                    guard.admit(target.bucket(), 1, length(context));
                }
            }
            case POST_OBJECT -> guard.admit(target.bucket(), 1, length(context));
            case UPLOAD_PART -> guard.admit(target.bucket(), 0, length(context));
            case COPY_OBJECT, CREATE_MULTIPART_UPLOAD -> guard.admit(target.bucket(), 1, 1);
            case UPLOAD_PART_COPY -> guard.admit(target.bucket(), 0, 1);
            default -> {
                // Other operations add no content.
            }
        }
    }

    private static long length(S3RequestContext context) {
        return context.body().length().orElse(1);
    }
}
