package dev.anvil.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.BucketName;
import org.junit.jupiter.api.Test;

class PublicReadPolicyEditorTest {
    private static final BucketName BUCKET = new BucketName("website");
    private static final String OTHER = """
            {"Version":"2012-10-17","Statement":{"Sid":"team","Effect":"Allow","Principal":{"AWS":"acme"},\
            "Action":"s3:PutObject","Resource":"arn:aws:s3:::website/*"}}""";
    private static final String UPLOADS = """
            {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:PutObject",\
            "Resource":"arn:aws:s3:::website/in/*"}]}""";

    @Test
    void publicBucketHasTheStatementsOfMinio() throws MalformedPolicyException {
        String policy = PublicReadPolicyEditor.change(null, BUCKET, true);
        assertThat(policy).isEqualTo("""
                        {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"AWS":["*"]},\
                        "Action":["s3:GetBucketLocation","s3:ListBucket"],"Resource":["arn:aws:s3:::website"]},\
                        {"Effect":"Allow","Principal":{"AWS":["*"]},"Action":["s3:GetObject"],\
                        "Resource":["arn:aws:s3:::website/*"]}]}""");
        assertThat(Policy.ofBucket(String.valueOf(policy), "website").isPublic())
                .isTrue();
        assertThat(PublicReadPolicyEditor.change(policy, BUCKET, true))
                .as("repeated")
                .isEqualTo(policy);
        assertThat(PublicReadPolicyEditor.change(policy, BUCKET, false)).isNull();
    }

    @Test
    void otherStatementsStay() {
        String open = PublicReadPolicyEditor.change(OTHER, BUCKET, true);
        assertThat(open).contains("\"Sid\":\"team\"", "s3:GetObject");
        assertThat(PublicReadPolicyEditor.change(open, BUCKET, false))
                .contains("\"Sid\":\"team\"")
                .doesNotContain("s3:GetObject");
    }

    @Test
    void privateBucketHasNoPublicStatement() {
        assertThat(PublicReadPolicyEditor.change(UPLOADS, BUCKET, false)).isNull();
    }
}
