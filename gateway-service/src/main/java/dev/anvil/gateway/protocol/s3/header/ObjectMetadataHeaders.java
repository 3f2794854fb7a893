package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.s3.http.Rfc2047HeaderCodec;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the metadata of objects from request headers and to response headers. */
public final class ObjectMetadataHeaders {
    public static final String STANDARD = "STANDARD";
    private static final String META = "x-amz-meta-";
    /** S3's limit for all names and values together. */
    private static final int MAX_METADATA_BYTES = 2048;

    private static final Set<String> STORAGE_CLASSES = Set.of(
            STANDARD,
            "REDUCED_REDUNDANCY",
            "STANDARD_IA",
            "ONEZONE_IA",
            "INTELLIGENT_TIERING",
            "GLACIER",
            "DEEP_ARCHIVE",
            "GLACIER_IR",
            "OUTPOSTS",
            "EXPRESS_ONEZONE");

    private ObjectMetadataHeaders() {}

    public static ObjectAttributes of(RequestHeaders received) {
        RequestHeaders headers = Rfc2047HeaderCodec.decode(received);
        Map<StoredHttpHeader, String> stored = new EnumMap<>(StoredHttpHeader.class);
        for (StoredHttpHeader header : StoredHttpHeader.values()) {
            String value = switch (header) {
                case CONTENT_ENCODING -> contentEncoding(headers);
                case WEBSITE_REDIRECT -> redirect(headers);
                case STORAGE_CLASS -> storageClass(headers);
                case REPLICATION_STATUS -> ReplicaHeaders.areIn(headers) ? ReplicaHeaders.STATUS : null;
                default -> headers.get(header.httpName());
            };
            if (value != null) {
                stored.put(header, value);
            }
        }
        return ObjectAttributes.of(stored, userMetadata(headers), TagCodec.of(headers));
    }

    /** {@code aws-chunked} describes the encoding of the transfer, not of the object. */
    private static @Nullable String contentEncoding(RequestHeaders headers) {
        String field = headers.get("content-encoding");
        if (field == null) {
            return null;
        }
        if (!field.toLowerCase(Locale.ROOT).contains("aws-chunked")) {
            return field.isBlank() ? null : field;
        }
        String encodings = Arrays.stream(field.split(",", -1))
                .map(String::strip)
                .filter(encoding -> !encoding.isEmpty() && !encoding.equalsIgnoreCase("aws-chunked"))
                .collect(Collectors.joining(", "));
        return encodings.isEmpty() ? null : encodings;
    }

    private static @Nullable String redirect(RequestHeaders headers) {
        String location = headers.get("x-amz-website-redirect-location");
        if (location != null
                && !location.startsWith("/")
                && !location.startsWith("http://")
                && !location.startsWith("https://")) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_ARGUMENT,
                    "The website redirect location must have a prefix of 'http://' or 'https://' or '/'.");
        }
        return location;
    }

    /** Returns null for the standard class. */
    public static @Nullable String storageClass(RequestHeaders headers) {
        String storageClass = headers.get("x-amz-storage-class");
        if (storageClass == null || storageClass.equals(STANDARD)) {
            return null;
        }
        if (!STORAGE_CLASSES.contains(storageClass)) {
            throw new S3ErrorException(S3ErrorCode.INVALID_STORAGE_CLASS);
        }
        return storageClass;
    }

    private static Map<String, String> userMetadata(RequestHeaders headers) {
        Map<String, String> metadata = headers.withPrefix(META);
        int bytes = metadata.entrySet().stream()
                .mapToInt(entry -> length(entry.getKey()) + length(entry.getValue()))
                .sum();
        if (bytes > MAX_METADATA_BYTES) {
            throw new S3ErrorException(S3ErrorCode.METADATA_TOO_LARGE)
                    .with("Size", Integer.toString(bytes))
                    .with("MaxSizeAllowed", Integer.toString(MAX_METADATA_BYTES));
        }
        return metadata;
    }

    private static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    public static S3Response addTo(S3Response response, ObjectAttributes attributes) {
        S3Response result = response;
        for (StoredHttpHeader header : StoredHttpHeader.values()) {
            result = result.header(header.httpName(), attributes.header(header));
        }
        if (attributes.header(StoredHttpHeader.CONTENT_TYPE) == null) {
            result = result.header(StoredHttpHeader.CONTENT_TYPE.httpName(), StoredHttpHeader.DEFAULT_CONTENT_TYPE);
        }
        for (Map.Entry<String, String> entry : new TreeMap<>(attributes.userMetadata()).entrySet()) {
            result = result.header(META + entry.getKey(), entry.getValue());
        }
        List<?> tags = attributes.tags();
        return tags.isEmpty() ? result : result.header("x-amz-tagging-count", tags.size());
    }
}
