package dev.anvil.cli.argument;

import picocli.CommandLine.ITypeConverter;

/** Parses the name of a bucket, also in the form {@code s3://bucket}. */
public final class BucketNameConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
        return text.replaceFirst("^s3://", "").replaceFirst("/$", "");
    }
}
