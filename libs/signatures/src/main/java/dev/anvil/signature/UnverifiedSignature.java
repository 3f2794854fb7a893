package dev.anvil.signature;

import dev.anvil.model.crypto.Hashes;
import java.util.List;

/** The parsed signature of a request, before it is verified. */
record UnverifiedSignature(
        String accessKeyId, CredentialScope scope, List<String> signedHeaders, String value, AmzDate date, Kind kind) {
    /** Where the signature was found, for error messages. */
    enum Kind {
        HEADER,
        QUERY
    }

    UnverifiedSignature {
        signedHeaders = List.copyOf(signedHeaders);
    }

    String stringToSign(String canonicalRequest) {
        return String.join(
                "\n",
                SigV4PresignedUrlParser.ALGORITHM_NAME,
                date.toString(),
                scope.toString(),
                Hashes.sha256Hex(canonicalRequest));
    }
}
