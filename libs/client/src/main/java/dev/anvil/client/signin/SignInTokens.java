package dev.anvil.client.signin;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.anvil.client.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The tokens of a person.
 *
 * @param refreshToken empty if the provider issues none
 */
public record SignInTokens(String idToken, String refreshToken) {
    private static final int MAX_NAME_CHARACTERS = 64;

    /**
     * Returns the person's name in the form that STS accepts for sessions. The token is not verified, because the
     * gateway does that.
     */
    public String personName() {
        String[] parts = idToken.split("\\.", -1);
        if (parts.length == 3) {
            try {
                JsonObject claims =
                        Json.parseObject(new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8));
                for (String claim : new String[] {"preferred_username", "email", "sub"}) {
                    JsonElement value = claims.get(claim);
                    if (value != null
                            && value.isJsonPrimitive()
                            && value.getAsString().length() > 1) {
                        String name = value.getAsString().replaceAll("[^A-Za-z0-9_+=,.@-]", "-");
                        return name.substring(0, Math.min(name.length(), MAX_NAME_CHARACTERS));
                    }
                }
            } catch (IllegalArgumentException _) {
                return "anvil-login";
            }
        }
        return "anvil-login";
    }

    @Override
    public String toString() {
        return "tokens of " + personName();
    }
}
