package dev.anvil.gateway.protocol.s3.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.model.ShortPolicy;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ResourceTagOperationsTest {
    private static final String PATH = "/v20180820/tags/arn%3Aaws%3As3%3A%3A%3Aphotos";
    private static final String HEADER = "x-amz-account-id";
    private static final String ACCOUNT = MemoryGateway.user("acme").tenant().accountId();

    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createBucket() {
        gateway.send("PUT", "/photos");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void changesSingleTagsOfTheBucket() {
        assertThat(tags()).isEmpty();
        gateway.send(
                "PUT",
                "/photos?tagging",
                "<Tagging><TagSet><Tag><Key>a</Key><Value>1</Value></Tag></TagSet></Tagging>");
        assertThat(tag("b", "2").status()).isEqualTo(204);
        tag("c", "3");
        tag("b", "4");
        assertThat(tags()).containsExactlyInAnyOrder("a=1", "b=4", "c=3");

        assertThat(untag("a&tagKeys=c&tagKeys=missing").status()).isEqualTo(204);
        assertThat(gateway.send("GET", "/photos?tagging").text())
                .contains("<TagSet><Tag><Key>b</Key><Value>4</Value></Tag></TagSet>");
        untag("b");
        assertThat(gateway.send("GET", "/photos?tagging").code()).isEqualTo("NoSuchTagSet");
    }

    @Test
    void concurrentChangeIsNotLost() {
        gateway.buckets.beforeNextReplacement(() -> tag("faster", "1"));
        assertThat(tag("slower", "2").status()).isEqualTo(204);
        assertThat(tags()).containsExactlyInAnyOrder("faster=1", "slower=2");
    }

    @Test
    void limitCountsTheExistingTags() {
        for (int i = 0; i < 50; i++) {
            tag("key" + i, "");
        }
        assertThat(tag("key0", "replaced").status()).isEqualTo(204);
        assertThat(tag("more", "").code()).isEqualTo("InvalidTag");
        assertThat(tags()).hasSize(50);
    }

    @Test
    void objectWithTheSameAddressRemainsAnObject() {
        gateway.send("PUT", "/v20180820");
        gateway.send("PUT", PATH, "content");
        tag("a", "1");
        untag("a");
        assertThat(gateway.send("GET", PATH).text()).isEqualTo("content");
        assertThat(gateway.send("DELETE", "/photos", HEADER, ACCOUNT).text()).doesNotContain("tagKeys");
    }

    @Test
    void otherOperationsOfS3ControlStoreNoObject() {
        gateway.send("PUT", "/v20180820");
        String path = "/v20180820/configuration/publicAccessBlock";
        assertThat(gateway.send("PUT", path, "<Block/>", HEADER, ACCOUNT).code())
                .isEqualTo("NotImplemented");
        assertThat(gateway.send("GET", path).code()).isEqualTo("NoSuchKey");
    }

    @Test
    void accountMustOwnTheBucket() {
        assertThat(gateway.send("GET", PATH, HEADER, "000000000001").code()).isEqualTo("AccessDenied");
        assertThat(gateway.send("DELETE", PATH + "?tagKeys=a", HEADER, "000000000001")
                        .code())
                .isEqualTo("AccessDenied");
        assertThat(gateway.send("GET", "/photos", "x-amz-expected-bucket-owner", ACCOUNT)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void readersCannotChangeTags() {
        gateway.as(MemoryGateway.user("acme", new ShortPolicy("bucket:read", "photos")));
        assertThat(tag("a", "1").code()).isEqualTo("AccessDenied");
        assertThat(untag("a").code()).isEqualTo("AccessDenied");
        assertThat(tags()).isEmpty();
    }

    @Test
    void denialOfPutBucketTaggingProtectsTheTags() {
        deny("\"s3:PutBucketTagging\"");
        assertThat(tag("a", "1").code()).isEqualTo("AccessDenied");
        assertThat(untag("a").code()).isEqualTo("AccessDenied");
    }

    @Test
    void conditionsSeeTheTagsOfTheRequest() {
        deny("\"s3:*\", \"Condition\": {\"ForAnyValue:StringEquals\": {\"aws:TagKeys\": \"owner\"}}");
        assertThat(tag("owner", "eve").code()).isEqualTo("AccessDenied");
        assertThat(untag("owner").code()).isEqualTo("AccessDenied");
        deny("\"s3:TagResource\", \"Condition\": {\"StringEquals\": {\"aws:RequestTag/owner\": \"eve\"}}");
        assertThat(tag("owner", "eve").code()).isEqualTo("AccessDenied");
        assertThat(tag("owner", "bob").status()).isEqualTo(204);
    }

    @Test
    void keyInAnotherCaseDoesNotSatisfyACondition() {
        deny("""
                "s3:TagResource", "Condition": {"Null": {"aws:RequestTag/env": "false"},
                  "StringNotEquals": {"aws:RequestTag/env": "prod"}}""");
        String both = "<TagResourceRequest><Tags><Tag><Key>ENV</Key><Value>prod</Value></Tag>"
                + "<Tag><Key>env</Key><Value>dev</Value></Tag></Tags></TagResourceRequest>";
        assertThat(gateway.send("POST", PATH, both, HEADER, ACCOUNT).code()).isEqualTo("AccessDenied");
        assertThat(tag("Env", "dev").code()).isEqualTo("AccessDenied");
        assertThat(tag("env", "prod").status()).isEqualTo(204);
    }

    private void deny(String action) {
        String policy = """
                {"Statement": {"Effect": "Deny", "Principal": "*", "Resource": "arn:aws:s3:::photos", "Action": %s}}""";
        assertThat(gateway.send("PUT", "/photos?policy", policy.formatted(action))
                        .status())
                .isEqualTo(204);
    }

    private Reply tag(String key, String value) {
        return gateway.send(
                "POST",
                PATH,
                "<TagResourceRequest><Tags><Tag><Key>" + key + "</Key><Value>" + value
                        + "</Value></Tag></Tags></TagResourceRequest>",
                HEADER,
                ACCOUNT);
    }

    private Reply untag(String key) {
        return gateway.send("DELETE", PATH + "?tagKeys=" + key, HEADER, ACCOUNT);
    }

    private List<String> tags() {
        return gateway.send("GET", PATH, HEADER, ACCOUNT).xml().requiredChild("Tags").children("Tag").stream()
                .map(tag -> tag.requiredText("Key") + "="
                        + tag.requiredChild("Value").text())
                .toList();
    }
}
