package dev.anvil.gateway.protocol.http.server;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.NetUtil;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The request line and the headers of a request, in any version of HTTP.
 *
 * <p>Netty checks the syntax of the headers and the framing of the body. {@link #of} adds the rules of <a
 * href="https://www.rfc-editor.org/rfc/rfc9112#name-request-target">RFC 9112</a> for the target and the host, so that
 * a proxy and the gateway cannot take one request for two different things.
 *
 * @param path as the client has sent it, because it is signed
 * @param length of the body, or {@link #UNKNOWN_LENGTH}
 * @param bytes the size of the head on the wire, without compression
 */
public record RequestHead(
        String method,
        String path,
        @Nullable String query,
        String protocol,
        HttpHeaders fields,
        long length,
        int bytes) {
    public static final long UNKNOWN_LENGTH = -1;

    static final int MAX_BYTES = 32 << 10;

    /** Leaves room for 2 KiB of user metadata in entries of five characters. */
    static final int MAX_FIELDS = 500;

    /** A head exists as raw and decoded texts, and each field has objects of its own. */
    private static final int COPIES = 4;

    private static final int FIELD_BYTES = 128;
    private static final int MAX_PORT = 65_535;

    /** @throws S3ErrorException if the request is malformed */
    static RequestHead of(HttpRequest request, String protocol, int bytes) {
        HttpHeaders fields = request.headers();
        require(bytes <= MAX_BYTES, "The request line and the headers have more than " + MAX_BYTES + " bytes.");
        require(fields.size() <= MAX_FIELDS, "The request has more than " + MAX_FIELDS + " headers.");
        String host = hostOf(request);
        String target = request.uri().startsWith("/") ? request.uri() : withoutOrigin(request.uri(), host);
        for (int i = 0; i < target.length(); i++) {
            char character = target.charAt(i);
            require(character > ' ' && character < 0x7f && character != '#', "The URL has an unescaped character.");
        }
        int question = target.indexOf('?');
        String path = question < 0 ? target : target.substring(0, question);
        requireValidEscapes(path);
        require(!leavesRoot(path), "The path leads above the root.");
        String query = question < 0 ? null : target.substring(question + 1);
        return new RequestHead(request.method().name(), path, query, protocol, fields, lengthOf(request), bytes);
    }

    /** Stands for a request that is malformed. */
    static RequestHead unreadable(HttpMethod method) {
        return new RequestHead(method.name(), "", null, "HTTP/1.1", EmptyHttpHeaders.INSTANCE, 0, 0);
    }

    private static String hostOf(HttpRequest request) {
        List<String> hosts = request.headers().getAll(HttpHeaderNames.HOST);
        if (hosts.isEmpty() && request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
            return "";
        }
        require(hosts.size() == 1, "The request must have exactly one Host header.");
        require(isHostAndPort(hosts.getFirst()), "The Host header is not a host name with an optional port.");
        return hosts.getFirst();
    }

    private static boolean isHostAndPort(String host) {
        String name = withoutPort(host);
        if (name.length() < host.length() && !isPort(host.substring(name.length() + 1))) {
            return false;
        }
        if (name.startsWith("[")) {
            return name.indexOf('%') < 0 && NetUtil.isValidIpV6Address(name);
        }
        char previous = '.';
        for (int i = 0; i < name.length(); i++) {
            char character = name.charAt(i);
            // Host names of Docker Compose and upstreams of nginx contain underscores.
            boolean inLabel = (character < 0x7f && Character.isLetterOrDigit(character)) || character == '_';
            if (!inLabel && (previous == '.' || (character != '-' && (character != '.' || previous == '-')))) {
                return false;
            }
            previous = character;
        }
        return previous != '-' && (!name.isEmpty() || host.isEmpty());
    }

    private static String withoutPort(String host) {
        int colon = host.lastIndexOf(':');
        return colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
    }

    private static boolean isPort(String digits) {
        int port = 0;
        for (int i = 0; i < digits.length() && port <= MAX_PORT; i++) {
            char digit = digits.charAt(i);
            port = digit >= '0' && digit <= '9' ? 10 * port + digit - '0' : MAX_PORT + 1;
        }
        return port <= MAX_PORT;
    }

    /** Clients that take the gateway for a proxy send the whole URL. */
    private static String withoutOrigin(String url, String host) {
        for (String origin : List.of("http://" + host, "https://" + host)) {
            if (!host.isEmpty() && (url + "/").regionMatches(true, 0, origin + "/", 0, origin.length() + 1)) {
                return url.length() == origin.length() ? "/" : url.substring(origin.length());
            }
        }
        throw malformed("The target of the request is neither a path nor a URL with the name in the Host header.");
    }

    private static void requireValidEscapes(String path) {
        for (int at = path.indexOf('%'); at >= 0; at = path.indexOf('%', at + 1)) {
            require(
                    at + 2 < path.length()
                            && HexFormat.isHexDigit(path.charAt(at + 1))
                            && HexFormat.isHexDigit(path.charAt(at + 2))
                            && !path.startsWith("%00", at),
                    "The path has an invalid escape sequence.");
        }
    }

    /** The gateway never resolves dots, since they can be a part of a key. Proxies do, and refuse these paths too. */
    private static boolean leavesRoot(String path) {
        String decoded = path.replace("%2e", ".").replace("%2E", ".");
        if (!decoded.contains("/..")) {
            return false;
        }
        int depth = 0;
        for (String segment : decoded.split("/", -1)) {
            depth += switch (segment) {
                case ".." -> -1;
                case ".", "" -> 0;
                default -> 1;
            };
            if (depth < 0) {
                return true;
            }
        }
        return false;
    }

    private static long lengthOf(HttpRequest request) {
        List<String> codings = request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (codings.isEmpty()) {
            String length = request.headers().get(HttpHeaderNames.CONTENT_LENGTH);
            return length == null ? 0 : Long.parseLong(length);
        }
        if (codings.size() > 1 || !HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(codings.getFirst())) {
            throw new S3ErrorException(S3ErrorCode.NOT_IMPLEMENTED, "The only supported Transfer-Encoding is chunked.");
        }
        return UNKNOWN_LENGTH;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw malformed(problem);
        }
    }

    static S3ErrorException malformed(String problem) {
        return new S3ErrorException(S3ErrorCode.BAD_REQUEST, problem);
    }

    /** Returns the heap that a head of this size occupies. */
    static long memoryOf(int bytes, int fields) {
        return (long) COPIES * bytes + (long) FIELD_BYTES * fields;
    }

    public RequestHeaders headers() {
        List<Map.Entry<String, String>> entries = fields.entries();
        return RequestHeaders.of(
                entries.size(),
                index -> entries.get(index).getKey(),
                index -> HeaderEncoding.fromWire(entries.get(index).getValue()));
    }

    public String hostName() {
        return withoutPort(fields.get(HttpHeaderNames.HOST, ""));
    }

    public boolean isHead() {
        return method.equals("HEAD");
    }

    /** Other expectations are ignored, as in S3. */
    boolean expectsContinue() {
        return !isHttp10() && fields.contains(HttpHeaderNames.EXPECT, HttpHeaderValues.CONTINUE, true);
    }

    boolean isHttp10() {
        return protocol.equals("HTTP/1.0");
    }
}
