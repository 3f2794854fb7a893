package dev.anvil.fuzz;

import com.sun.management.ThreadMXBean;
import dev.anvil.gateway.operation.body.FuzzedBodies;
import dev.anvil.gateway.protocol.grpc.FuzzedCalls;
import dev.anvil.gateway.protocol.s3.archive.FuzzedArchives;
import dev.anvil.gateway.protocol.s3.bucket.FuzzedSettings;
import dev.anvil.gateway.protocol.s3.form.FuzzedForms;
import dev.anvil.gateway.protocol.s3.multipart.FuzzedUploads;
import dev.anvil.gateway.protocol.s3.object.FuzzedDeletions;
import dev.anvil.libp2p.wire.MalformedWireException;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.select.FuzzedQueries;
import dev.anvil.signature.FuzzedSignatures;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.handler.codec.DecoderException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/** The parsers, and the rules that hold for all of them. */
@SuppressWarnings("ImmutableEnumChecker") // The targets are static methods.
enum FuzzedParser {
    AWS_CHUNKED(FuzzedBodies::awsChunked),
    ARCHIVE(FuzzedArchives::archive),
    FORM(FuzzedForms::form),
    FORM_POLICY(FuzzedForms::policy),
    SETTING(FuzzedSettings::setting),
    OBJECT_LOCK(PublicParsers::objectLock),
    NOTIFICATION(PublicParsers::notification),
    DELETE_OBJECTS(FuzzedDeletions::deletions),
    COMPLETE_UPLOAD(FuzzedUploads::completion),
    SIGNATURE(FuzzedSignatures::header),
    PRESIGNED_URL(FuzzedSignatures::url),
    POLICY(PublicParsers::policy),
    SELECT(FuzzedQueries::select),
    URL(PublicParsers::url),
    HEADERS(PublicParsers::headers),
    ACCESS_TOKEN(FuzzedCalls::accessToken),
    UPLOAD_MESSAGE(FuzzedCalls::uploadMessage),
    CSV(PublicParsers::csv),
    JSON(PublicParsers::json),
    PARQUET(PublicParsers::parquet),
    LIBP2P(PublicParsers::libp2p);

    /** Parses the input, and verifies what holds for this parser. */
    interface Target {
        void parse(byte[] input) throws Exception;
    }

    /** A garbage collection or a busy machine can make one attempt slow, but not all of them. */
    private static final int ATTEMPTS = 3;

    /** The previews of the console end after three seconds. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** For buffers that do not depend on the input. All allocations count, also those that are collected at once. */
    private static final long MAX_BYTES = 16 << 20;

    private static final int MAX_BYTES_PER_INPUT_BYTE = 512;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Target target;

    FuzzedParser(Target target) {
        this.target = target;
    }

    /** Fails if the parser violates its rules for this input. */
    void check(byte[] input) {
        String cost = "";
        for (int i = 0; i < ATTEMPTS; i++) {
            long bytes = THREADS.getCurrentThreadAllocatedBytes();
            long nanos = THREADS.getCurrentThreadCpuTime();
            parse(input);
            bytes = THREADS.getCurrentThreadAllocatedBytes() - bytes;
            nanos = THREADS.getCurrentThreadCpuTime() - nanos;
            if (nanos <= MAX_NANOS && bytes <= MAX_BYTES + (long) MAX_BYTES_PER_INPUT_BYTE * input.length) {
                return;
            }
            cost = (bytes >> 20) + " MiB and " + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms";
        }
        throw new TooExpensive(this + " needs " + cost + " for an input of " + input.length + " bytes");
    }

    /** The parser has exceeded its limit of time or memory. */
    static final class TooExpensive extends AssertionError {
        TooExpensive(String message) {
            super(message);
        }
    }

    private void parse(byte[] input) {
        try {
            target.parse(input);
        } catch (Exception e) {
            if (!isRefusal(e)) {
                throw new AssertionError(this + " fails instead of refusing the input", e);
            }
        } catch (StackOverflowError e) {
            throw new AssertionError(this + " has no limit for the depth of the input", e);
        }
    }

    /** Returns whether clients learn from this exception that their input is invalid. All others are bugs. */
    private static boolean isRefusal(Exception exception) {
        return switch (exception) {
            case S3ErrorException e -> e.code().status() < 500;
            case ServiceFailure e -> e.kind() == Kind.INVALID || e.kind() == Kind.UNAUTHENTICATED;
            case StatusRuntimeException e -> e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT;
            case DecoderException e -> e.getCause() instanceof MalformedWireException;
            case MalformedPolicyException _ -> true;
            default -> false;
        };
    }
}
