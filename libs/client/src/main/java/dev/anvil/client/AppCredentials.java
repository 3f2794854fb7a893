package dev.anvil.client;

/** The credentials of an app. The server returns the secret only once. */
public record AppCredentials(String tenant, String name, String clientId, String clientSecret) {
    static AppCredentials of(dev.anvil.admin.v1.AppWithSecret app) {
        return new AppCredentials(
                app.getApp().getTenantName(),
                app.getApp().getName(),
                app.getApp().getClientId(),
                app.getClientSecret());
    }

    @Override
    public String toString() {
        return "AppSecret[" + clientId + "]";
    }
}
