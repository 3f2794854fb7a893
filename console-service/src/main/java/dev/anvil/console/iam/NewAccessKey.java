package dev.anvil.console.iam;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** An access key with its secret, and the texts that configure clients with it. */
public record NewAccessKey(String user, String id, String secret, String endpoint, String region) {
    public String awsCli() {
        return """
                aws configure set aws_access_key_id %2$s --profile %1$s
                aws configure set aws_secret_access_key '%3$s' --profile %1$s
                aws configure set endpoint_url %4$s --profile %1$s
                aws configure set region %5$s --profile %1$s
                """.formatted(user, id, secret, endpoint, region);
    }

    /** Without the last line, rclone tries to create the bucket before each upload, which most users may not do. */
    public String rclone() {
        return """
                [anvil]
                type = s3
                provider = Other
                endpoint = %s
                region = %s
                access_key_id = %s
                secret_access_key = %s
                no_check_bucket = true
                """.formatted(endpoint, region, id, secret);
    }

    public String environment() {
        return """
                AWS_ACCESS_KEY_ID=%s
                AWS_SECRET_ACCESS_KEY=%s
                AWS_ENDPOINT_URL=%s
                AWS_REGION=%s
                """.formatted(id, secret, endpoint, region);
    }

    /** The file is a part of the page, because the console cannot get the secret again. */
    public String download() {
        return "data:application/octet-stream;base64,"
                + Base64.getEncoder().encodeToString(environment().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "NewAccessKey[" + id + "]";
    }
}
