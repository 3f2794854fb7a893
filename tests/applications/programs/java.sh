random_file large 20
cat > Check.java <<'END'
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Object;

void main() throws Exception {
    String bucket = "java";
    String small = "a b/ü+.txt";
    try (var s3 = Storage.client(); var multipart = Storage.multipartClient()) {
        s3.createBucket(r -> r.bucket(bucket));
        s3.putObject(r -> r.bucket(bucket).key(small), RequestBody.fromString("small"));
        multipart.putObject(r -> r.bucket(bucket).key("large"), Path.of("large")).join();
        s3.copyObject(r -> r.sourceBucket(bucket).sourceKey(small).destinationBucket(bucket).destinationKey("small-copy"));
        multipart.copyObject(r -> r.sourceBucket(bucket).sourceKey("large").destinationBucket(bucket).destinationKey("large-copy")).join();

        var keys = s3.listObjectsV2Paginator(r -> r.bucket(bucket).maxKeys(3)).contents().stream().map(S3Object::key).toList();
        assert keys.equals(List.of(small, "large", "large-copy", "small-copy")) : keys;

        assert s3.getObjectAsBytes(r -> r.bucket(bucket).key("small-copy")).asUtf8String().equals("small");
        var large = multipart.getObject(r -> r.bucket(bucket).key("large-copy"), AsyncResponseTransformer.toBytes()).join();
        assert large.response().eTag().contains("-") : "not copied in parts";
        assert Arrays.equals(large.asByteArray(), Files.readAllBytes(Path.of("large")));

        var objects = keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
        assert !s3.deleteObjects(r -> r.bucket(bucket).delete(d -> d.objects(objects))).hasErrors();
        s3.deleteBucket(r -> r.bucket(bucket));
    }
}
END
check() {
  java -ea -XX:+UseSerialGC -cp "$PACKAGES/jars/*" "$@" Check.java
}
check

# With HTTPS the SDK does not sign the chunks.
use_https Storage.java
sed -i s/us-east-1/auto/ Storage.java
keytool -importcert -noprompt -file "$CA_FILE" -keystore trusted.p12 -storepass changeit
check -Djavax.net.ssl.trustStore=trusted.p12 -Djavax.net.ssl.trustStorePassword=changeit

link=$(java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$PACKAGES/jars/*" "$PROGRAMS/../../../docs/examples/UploadAndShare.java")
expect_equal "Hello from Java" "$(curl --silent --show-error "$link")"
