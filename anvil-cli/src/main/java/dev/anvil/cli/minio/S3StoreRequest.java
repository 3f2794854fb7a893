package dev.anvil.cli.minio;

import dev.anvil.model.VersionId;
import dev.anvil.s3.xml.UrlEncoding;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A request of S3.
 *
 * @param path the encoded path
 */
record S3StoreRequest(String method, String path, Map<String, String> parameters, Map<String, String> headers) {
    S3StoreRequest(String method, String path) {
        this(method, path, Map.of(), Map.of());
    }

    static S3StoreRequest of(String method, String bucket) {
        return new S3StoreRequest(method, "/" + bucket);
    }

    static S3StoreRequest of(String method, String bucket, String key) {
        return new S3StoreRequest(method, "/" + bucket + "/" + UrlEncoding.encodePath(key));
    }

    static S3StoreRequest of(String method, String bucket, ListedVersion version) {
        return of(method, bucket, version.key()).with("versionId", new VersionId(version.id()).hyphenated());
    }

    S3StoreRequest with(String parameter, String value) {
        Map<String, String> more = new TreeMap<>(parameters);
        more.put(parameter, value);
        return new S3StoreRequest(method, path, more, headers);
    }

    /** Returns the same request with another method. */
    S3StoreRequest as(String otherMethod) {
        return new S3StoreRequest(otherMethod, path, parameters, headers);
    }

    S3StoreRequest with(Map<String, String> moreHeaders) {
        Map<String, String> all = new TreeMap<>(headers);
        all.putAll(moreHeaders);
        return new S3StoreRequest(method, path, parameters, all);
    }

    URI at(URI endpoint) {
        String query = new TreeMap<>(parameters)
                .entrySet().stream()
                        .map(parameter ->
                                UrlEncoding.encode(parameter.getKey()) + "=" + UrlEncoding.encode(parameter.getValue()))
                        .collect(Collectors.joining("&"));
        return URI.create(endpoint.getScheme() + "://" + endpoint.getRawAuthority() + path
                + (query.isEmpty() ? "" : "?" + query));
    }

    @Override
    public String toString() {
        return method + " " + path + (parameters.isEmpty() ? "" : " " + parameters);
    }
}
