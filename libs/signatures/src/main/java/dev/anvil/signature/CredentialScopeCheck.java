package dev.anvil.signature;

import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;

/** Verifies that a signature was made for an accepted region, this service and the day of the request. */
public record CredentialScopeCheck(RegionName region, AnyRegionSetting anyRegion) {

    /** The service that clients sign for if the name of a bucket ends like that of a directory bucket. */
    private static final String S3_EXPRESS = "s3express";

    /** Clients choose the region, and the cache of {@link SigningKey} keeps it. */
    private static final int MAX_REGION_CHARACTERS = 64;

    void check(UnverifiedSignature signature) {
        CredentialScope scope = signature.scope();
        if (scope.service().equals(S3_EXPRESS)) {
            throw new S3ErrorException(
                    S3ErrorCode.NOT_IMPLEMENTED,
                    "Directory buckets are not implemented. Bucket names that end with '--x-s3' are reserved for them.");
        }
        if (!scope.service().equals(CredentialScope.SERVICE)) {
            throw error(signature, "incorrect service \"" + scope.service() + "\". This endpoint belongs to \"s3\".");
        }
        if (!scope.region().equals(region.value()) && !anyRegion.isEnabled()) {
            throw new S3ErrorException.WrongRegion(
                    error(signature, "the region '" + scope.region() + "' is wrong; expecting '" + region + "'"),
                    region.value());
        }
        checkForAnyService(signature);
    }

    /** Verifies the parts that do not depend on the service. Global services accept signatures for any region. */
    static void checkForAnyService(UnverifiedSignature signature) {
        CredentialScope scope = signature.scope();
        if (scope.region().length() > MAX_REGION_CHARACTERS) {
            throw error(signature, "the region has more than " + MAX_REGION_CHARACTERS + " characters.");
        }
        if (!scope.terminal().equals(CredentialScope.TERMINAL)) {
            throw error(
                    signature, "incorrect terminal \"" + scope.terminal() + "\". This endpoint uses \"aws4_request\".");
        }
        if (!scope.day().equals(signature.date().day())) {
            throw error(
                    signature,
                    "Invalid credential date \"" + scope.day() + "\". This date is not the same as X-Amz-Date: \""
                            + signature.date().day() + "\".");
        }
    }

    private static S3ErrorException error(UnverifiedSignature signature, String message) {
        return switch (signature.kind()) {
            case HEADER -> SigV4AuthorizationHeaderParser.malformed(message);
            case QUERY ->
                SigV4PresignedUrlParser.parameterError("Error parsing the X-Amz-Credential parameter; " + message);
        };
    }
}
