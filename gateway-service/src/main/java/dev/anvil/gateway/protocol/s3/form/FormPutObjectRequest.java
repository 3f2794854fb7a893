package dev.anvil.gateway.protocol.s3.form;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.protocol.s3.header.TagCodec;
import dev.anvil.model.ObjectKey;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The PutObject request that is equivalent to a form: its key, and its fields as headers. */
record FormPutObjectRequest(ObjectKey key, RequestHeaders headers) {
    private static final Set<String> HEADERS = Set.of(
            "cache-control",
            "content-disposition",
            "content-encoding",
            "content-language",
            "content-md5",
            "content-type",
            "expires");

    static FormPutObjectRequest of(Form form) {
        String key = form.field("key")
                .orElseThrow(
                        () -> new S3ErrorException(
                                S3ErrorCode.USER_KEY_MUST_BE_SPECIFIED,
                                "Bucket POST must contain a field named 'key'.  If it is specified, please check the order of the fields."))
                .replace("${filename}", form.fileName());
        if (!ObjectKey.isWithinLimit(key)) {
            throw new S3ErrorException(S3ErrorCode.KEY_TOO_LONG);
        }
        Map<String, List<String>> headers = new TreeMap<>();
        form.fields().forEach((name, value) -> {
            if (HEADERS.contains(name) || name.startsWith("x-amz-") && !isSignatureField(name)) {
                headers.put(name, List.of(value));
            }
        });
        form.field("acl").ifPresent(acl -> headers.put("x-amz-acl", List.of(acl)));
        form.field("tagging").ifPresent(document -> headers.put("x-amz-tagging", List.of(tags(document))));
        return new FormPutObjectRequest(new ObjectKey(key), RequestHeaders.of(headers));
    }

    private static boolean isSignatureField(String name) {
        return switch (name) {
            case "x-amz-algorithm", "x-amz-credential", "x-amz-date", "x-amz-signature" -> true;
            default -> false;
        };
    }

    /** Forms contain tags as an XML document instead of key-value pairs. */
    private static String tags(String document) {
        return Tag.encode(TagCodec.of(document.getBytes(StandardCharsets.UTF_8), TagCodec.MAX_OF_OBJECT));
    }
}
