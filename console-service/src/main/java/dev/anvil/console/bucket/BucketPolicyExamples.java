package dev.anvil.console.bucket;

import java.util.LinkedHashMap;
import java.util.Map;

/** Bucket policies to begin with, by their description. */
final class BucketPolicyExamples {
    private BucketPolicyExamples() {}

    static Map<String, String> of(String bucket) {
        Map<String, String> examples = new LinkedHashMap<>();
        examples.put("Anyone may read the files", policy("""
                {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::%s/*"}""", bucket));
        examples.put("Refuse connections without TLS", policy("""
                {"Effect": "Deny", "Principal": "*", "Action": "s3:*", "Resource": ["arn:aws:s3:::%1$s", "arn:aws:s3:::%1$s/*"],
                 "Condition": {"Bool": {"aws:SecureTransport": "false"}}}""", bucket));
        examples.put("Only addresses of the private network", policy("""
                {"Effect": "Deny", "Principal": "*", "Action": "s3:*", "Resource": ["arn:aws:s3:::%1$s", "arn:aws:s3:::%1$s/*"],
                 "Condition": {"NotIpAddress": {"aws:SourceIp": ["10.0.0.0/8", "127.0.0.0/8"]}}}""", bucket));
        return examples;
    }

    private static String policy(String statement, String bucket) {
        return "{\"Version\": \"2012-10-17\", \"Statement\": [" + statement.formatted(bucket) + "]}";
    }
}
