package dev.anvil.signature;

import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Verifies the signature of a form's policy, with signature version 4 or 2, and returns its signer. */
public final class PostPolicySignatureVerifier<O> {
    private final AccessKeyLookup<O> keys;
    private final AnyRegionSetting anyRegion;
    private final SigV2Setting sigV2;

    public PostPolicySignatureVerifier(AccessKeyLookup<O> keys, AnyRegionSetting anyRegion, SigV2Setting sigV2) {
        this.keys = keys;
        this.anyRegion = anyRegion;
        this.sigV2 = sigV2;
    }

    /**
     * Returns null if the form contains no policy.
     *
     * @param fields the fields of the form by lower-case name
     * @param region the region of the gateway
     */
    public @Nullable O verify(Map<String, String> fields, RegionName region) {
        String policy = fields.get("policy");
        if (policy == null) {
            return null;
        }
        return fields.containsKey("x-amz-signature") || fields.containsKey("x-amz-algorithm")
                ? verifySigV4(policy, fields, new CredentialScopeCheck(region, anyRegion))
                : verifySigV2(policy, fields);
    }

    private O verifySigV4(String policy, Map<String, String> fields, CredentialScopeCheck scopeCheck) {
        String credential = required(fields, "x-amz-credential");
        int slash = credential.indexOf('/');
        CredentialScope scope = CredentialScope.parse(credential.substring(slash + 1))
                .filter(_ -> slash > 0)
                .orElseThrow(() -> SigV4PresignedUrlParser.parameterError(
                        "Error parsing the X-Amz-Credential field; the Credential is mal-formed; "
                                + "expecting \"<YOUR-AKID>/YYYYMMDD/REGION/SERVICE/aws4_request\"."));
        AmzDate date = AmzDate.parse(required(fields, "x-amz-date"))
                .orElseThrow(() -> SigV4PresignedUrlParser.parameterError(
                        "X-Amz-Date must be in the ISO8601 Long Format \"yyyyMMdd'T'HHmmss'Z'\""));
        String signature = required(fields, "x-amz-signature");
        String accessKeyId = credential.substring(0, slash);
        scopeCheck.check(new UnverifiedSignature(
                accessKeyId, scope, List.of(), signature, date, UnverifiedSignature.Kind.QUERY));
        AccessKey<O> accessKey = keys.find(accessKeyId, fields.get(Authenticator.SECURITY_TOKEN));
        return accessKey.secrets().stream()
                .filter(secret -> SigningKey.of(secret, scope).isSignatureOf(policy, signature))
                .findFirst()
                .map(accessKey.signer())
                .orElseThrow(() -> Authenticator.mismatch(accessKeyId, policy, signature));
    }

    private O verifySigV2(String policy, Map<String, String> fields) {
        sigV2.requireAccepted();
        String accessKeyId = required(fields, "awsaccesskeyid");
        String signature = required(fields, "signature");
        AccessKey<O> accessKey = keys.find(accessKeyId, fields.get(Authenticator.SECURITY_TOKEN));
        return accessKey.secrets().stream()
                .filter(secret -> SigV2Signature.isSignatureOf(policy, secret, signature))
                .findFirst()
                .map(accessKey.signer())
                .orElseThrow(() -> Authenticator.mismatch(accessKeyId, policy, signature));
    }

    private static String required(Map<String, String> fields, String name) {
        String value = fields.get(name);
        if (value == null || value.isEmpty()) {
            throw S3ErrorException.invalidArgument(
                    "Bucket POST must contain a field named '" + name
                            + "'.  If it is specified, please check the order of the" + " fields.",
                    name,
                    "");
        }
        return value;
    }
}
