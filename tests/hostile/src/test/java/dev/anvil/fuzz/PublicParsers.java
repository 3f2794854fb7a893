package dev.anvil.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.anvil.console.preview.FileKind;
import dev.anvil.console.preview.Preview;
import dev.anvil.console.preview.parquet.ParquetPreview;
import dev.anvil.gateway.background.event.NotificationRules;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.protocol.s3.header.CopySource;
import dev.anvil.gateway.protocol.s3.header.PageTokenCodec;
import dev.anvil.gateway.protocol.s3.header.RangeHeader;
import dev.anvil.gateway.protocol.s3.header.TagCodec;
import dev.anvil.libp2p.multistream.ProtocolResponder;
import dev.anvil.libp2p.wire.FrameDecoder;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.s3.http.PercentDecoder;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.s3.xml.UrlEncoding;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Parsers that are accessible outside of their package. */
final class PublicParsers {
    private static final int MAX_FRAME_BYTES = 64 << 10;
    private static final long OBJECT_BYTES = 1_000;

    private PublicParsers() {}

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new AssertionError(rule);
        }
    }

    static void objectLock(byte[] input) {
        BucketObjectLock.parse(input);
    }

    static void notification(byte[] input) {
        NotificationRules.parse(input);
    }

    static void policy(byte[] input) throws MalformedPolicyException {
        String document = new String(input, UTF_8);
        // The three kinds have different elements. At least one of them must be refused.
        try {
            Policy.ofTrust(document);
        } catch (MalformedPolicyException _) {
            try {
                Policy.ofIdentity("policy", document).hasDenials();
            } catch (MalformedPolicyException _) {
                Policy policy = Policy.ofBucket(document, "photos");
                require(policy.isPublic() || !policy.statements().isEmpty(), "a policy has statements");
            }
        }
    }

    static void url(byte[] input) {
        String text = new String(input, UTF_8);
        require(PercentDecoder.path(UrlEncoding.encodePath(text)).equals(text), "an encoded key is decoded unchanged");
        QueryParameters.parse(text);
        PercentDecoder.path(text);
    }

    /** The lines are the values of headers. */
    static void headers(byte[] input) {
        List<String> values = Arrays.asList(new String(input, UTF_8).split("\n", 4));
        RangeHeader.parse(values.getFirst(), OBJECT_BYTES)
                .ifPresent(range -> require(range.end() <= OBJECT_BYTES, "a range is inside of the object"));
        if (values.size() > 1) {
            TagCodec.of(RequestHeaders.of(Map.of("x-amz-tagging", List.of(values.get(1)))));
        }
        if (values.size() > 2) {
            CopySource.of(RequestHeaders.of(Map.of("x-amz-copy-source", List.of(values.get(2)))));
        }
        if (values.size() > 3) {
            PageTokenCodec.decode(values.get(3));
        }
    }

    static void csv(byte[] input) {
        Preview.of(FileKind.CSV, "a.csv", input, false);
    }

    static void json(byte[] input) {
        Preview.of(FileKind.JSON, "a.json", input, false);
    }

    static void parquet(byte[] input) throws IOException {
        ParquetPreview.read(
                input.length,
                (start, length) -> Arrays.copyOfRange(
                        input, (int) start, (int) Math.min(input.length, Math.max(start, start + length))));
    }

    /** The first lines negotiate a protocol; all other bytes are frames. */
    static void libp2p(byte[] input) {
        EmbeddedChannel negotiation =
                new EmbeddedChannel(new ProtocolResponder("/a"::equals, Duration.ofHours(1), _ -> {}));
        EmbeddedChannel frames = new EmbeddedChannel(new FrameDecoder(MAX_FRAME_BYTES));
        try {
            frames.writeInbound(Unpooled.wrappedBuffer(input));
            negotiation.writeInbound(Unpooled.wrappedBuffer(input));
        } finally {
            negotiation.finishAndReleaseAll();
            frames.finishAndReleaseAll();
        }
    }
}
