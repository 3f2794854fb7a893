package dev.anvil.gateway.protocol.history;

import dev.anvil.api.v1.FindRequest;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;

/**
 * The page tokens of searches. A page can end at a key that the caller may not see, so a token is encrypted, has a
 * fixed length, and is valid only for its own search.
 */
final class SearchTokenCodec {
    private static final String KEY_PURPOSE = "anvil-search-token-v1";

    /** The longest key, the character that follows it, and at least one zero, which no key contains. */
    private static final int PADDED_BYTES = 1_026;

    private final SessionTokenCodec secrets;
    private final SecureRandom random = new SecureRandom();

    SearchTokenCodec(SessionTokenCodec secrets) {
        this.secrets = secrets;
    }

    String issue(FindRequest request, String fromKey) {
        byte[] padded = Arrays.copyOf(fromKey.getBytes(StandardCharsets.UTF_8), PADDED_BYTES);
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(
                        AesGcm.encrypt(secrets.keysFor(KEY_PURPOSE).getFirst(), searchOf(request), padded, random));
    }

    /** Returns the least key of the requested page. */
    String fromKey(FindRequest request) {
        if (request.getPageToken().isEmpty()) {
            return "";
        }
        byte[] token;
        try {
            token = Base64.getUrlDecoder().decode(request.getPageToken());
        } catch (IllegalArgumentException _) {
            throw invalid();
        }
        return secrets.keysFor(KEY_PURPOSE).stream()
                .flatMap(key -> AesGcm.decrypt(key, searchOf(request), token).stream())
                .map(padded -> new String(padded, StandardCharsets.UTF_8).replace("\0", ""))
                .findFirst()
                .orElseThrow(SearchTokenCodec::invalid);
    }

    private static byte[] searchOf(FindRequest request) {
        return request.toBuilder().clearPageToken().build().toByteArray();
    }

    private static ServiceFailure invalid() {
        return ServiceFailure.invalid(
                "the page token is not from this search: change no other field between pages, or begin again");
    }
}
