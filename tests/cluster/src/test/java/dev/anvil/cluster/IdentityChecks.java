package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Suite;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AccessKey;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/** Tests users, roles and their policies with the clients of IAM and STS. */
final class IdentityChecks {
    private static final int ROUNDS = 20;
    private static final String BUCKET = "identities";
    private static final String NAME = "reader";
    private static final String POLICY = """
            {"Statement": {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::identities/*"}}""";
    private static final String TRUST = """
            {"Statement": {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": "*"}}}""";

    private final Suite suite;

    IdentityChecks(Suite suite) {
        this.suite = suite;
    }

    /** The gateway has cached the credentials each time, and is asked again without a pause. */
    void changedPermissionsApplyToTheNextRequest() {
        try (S3Client admin = suite.client();
                IamClient iam = IamClient.builder()
                        .endpointOverride(suite.s3Endpoint())
                        .region(Region.of(suite.region()))
                        .credentialsProvider(suite.keys().provider())
                        .httpClientBuilder(UrlConnectionHttpClient.builder())
                        .build()) {
            admin.createBucket(b -> b.bucket(BUCKET));
            admin.putObject(b -> b.bucket(BUCKET).key("a"), RequestBody.fromString("a"));
            iam.createUser(b -> b.userName(NAME));
            AccessKey key = iam.createAccessKey(b -> b.userName(NAME)).accessKey();
            Suite.Keys keys = new Suite.Keys(key.accessKeyId(), key.secretAccessKey());
            String role = iam.createRole(b -> b.roleName(NAME).assumeRolePolicyDocument(TRUST))
                    .role()
                    .arn();
            try (S3Client user = client(keys.provider());
                    S3Client session = client(assume(suite.keys(), role));
                    S3Client ofUser = client(assume(keys, "arn:aws:iam::000000000000:role/placeholder"))) {
                for (int i = 0; i < ROUNDS; i++) {
                    assertThat(read(user)).isEqualTo("AccessDenied");
                    assertThat(read(ofUser)).isEqualTo("AccessDenied");
                    iam.putUserPolicy(b -> b.userName(NAME).policyName("p").policyDocument(POLICY));
                    assertThat(read(user)).isEqualTo("a");
                    assertThat(read(ofUser)).isEqualTo("a");
                    iam.deleteUserPolicy(b -> b.userName(NAME).policyName("p"));

                    assertThat(read(session)).isEqualTo("AccessDenied");
                    iam.putRolePolicy(b -> b.roleName(NAME).policyName("p").policyDocument(POLICY));
                    assertThat(read(session)).isEqualTo("a");
                    iam.deleteRolePolicy(b -> b.roleName(NAME).policyName("p"));
                }
                iam.deleteAccessKey(b -> b.userName(NAME).accessKeyId(keys.id()));
                assertThat(read(user)).isEqualTo("InvalidAccessKeyId");
                assertThat(read(ofUser)).isEqualTo("InvalidToken");
                iam.deleteRole(b -> b.roleName(NAME));
                assertThat(read(session)).isEqualTo("InvalidToken");
            }
            iam.deleteUser(b -> b.userName(NAME));
            ObjectChecks.deleteAll(admin, BUCKET);
            admin.deleteBucket(b -> b.bucket(BUCKET));
        }
    }

    private AwsCredentialsProvider assume(Suite.Keys keys, String role) {
        try (StsClient sts = StsClient.builder()
                .endpointOverride(suite.s3Endpoint())
                .region(Region.of(suite.region()))
                .credentialsProvider(keys.provider())
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build()) {
            Credentials credentials =
                    sts.assumeRole(b -> b.roleArn(role).roleSessionName("eve")).credentials();
            return StaticCredentialsProvider.create(AwsSessionCredentials.create(
                    credentials.accessKeyId(), credentials.secretAccessKey(), credentials.sessionToken()));
        }
    }

    private S3Client client(AwsCredentialsProvider credentials) {
        return S3Client.builder()
                .endpointOverride(suite.s3Endpoint())
                .region(Region.of(suite.region()))
                .credentialsProvider(credentials)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .forcePathStyle(true)
                .build();
    }

    /** Returns the content of the object or the error code. */
    private static String read(S3Client client) {
        try {
            return client.getObjectAsBytes(b -> b.bucket(BUCKET).key("a")).asUtf8String();
        } catch (S3Exception e) {
            return e.awsErrorDetails().errorCode();
        }
    }
}
