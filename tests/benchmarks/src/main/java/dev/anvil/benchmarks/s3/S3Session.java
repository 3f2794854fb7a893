package dev.anvil.benchmarks.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URLEncoder;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/** Sends signed requests to one bucket over persistent connections, one per client. */
final class S3Session implements AutoCloseable {
    private static final String UPLOAD_ID = "<UploadId>";
    private static final int BUFFER_BYTES = 256 << 10;

    private final S3BenchmarkCommand.Target target;
    private final String host;
    private final SigV4Signer signature;
    private final ConcurrentLinkedDeque<HttpConnection> idle = new ConcurrentLinkedDeque<>();
    private boolean variesContents;

    S3Session(S3BenchmarkCommand.Target target) {
        this.target = target;
        this.host = target.endpoint().getAuthority();
        this.signature = new SigV4Signer(target);
    }

    /** Makes all uploads differ, because Garage stores equal contents only once. */
    void varyContents() {
        variesContents = true;
    }

    HttpConnection connect(Socket socket, int bufferBytes) throws IOException {
        return HttpConnection.open(target.endpoint(), socket, bufferBytes);
    }

    /** Sends a request once, on a connection of the caller. */
    void sendOn(HttpConnection connection, String method, String key, byte @Nullable [] body) throws IOException {
        check(method, key, connection.exchange(method, headOf(method, key, "", "", body), body, true), 200);
    }

    void createBucket() throws IOException {
        int status = execute("PUT", "", "", null, 409).status();
        if (status != 200 && status != 409) {
            throw new IOException("the bucket " + target.bucket() + " cannot be created: HTTP " + status);
        }
    }

    void enableVersioning() throws IOException {
        String enabled = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
        execute("PUT", "", "versioning=", enabled.getBytes(UTF_8), 200);
    }

    /** Keeps the bucket if it has other objects. */
    void deleteBucket() throws IOException {
        execute("DELETE", "", "", null, 409);
    }

    void put(String key, byte[] body) throws IOException {
        execute("PUT", key, "", body, 200);
    }

    /** Keeps the first write to a new bucket out of the measurement, because SeaweedFS creates its volumes then. */
    void writeOnce() throws IOException {
        put("first", new byte[4 << 10]);
        delete("first");
    }

    void putTag(String key, String name, String value) throws IOException {
        String tags =
                "<Tagging><TagSet><Tag><Key>" + name + "</Key><Value>" + value + "</Value></Tag></TagSet></Tagging>";
        execute("PUT", key, "tagging=", tags.getBytes(UTF_8), 200);
    }

    /** Calls Anvil's search, and returns the beginning of the response. */
    String find(String json) throws IOException {
        return execute("POST", "", "anvil-history=Find", json.getBytes(UTF_8), 200)
                .text();
    }

    long get(String key) throws IOException {
        return execute("GET", key, "", null, 200).bytes();
    }

    long getPart(String key, int number) throws IOException {
        return execute("GET", key, "partNumber=" + number, null, 200).bytes();
    }

    void head(String key) throws IOException {
        execute("HEAD", key, "", null, 200);
    }

    void copy(String source, String key) throws IOException {
        execute("PUT", key, "", "/" + target.bucket() + "/" + source, null, 200);
    }

    void putInParts(String key, List<byte[]> parts) throws IOException {
        String created = execute("POST", key, "uploads=", null, 200).text();
        int id = created.indexOf(UPLOAD_ID) + UPLOAD_ID.length();
        String upload = "uploadId=" + URLEncoder.encode(created.substring(id, created.indexOf('<', id)), UTF_8);
        StringBuilder list = new StringBuilder("<CompleteMultipartUpload>");
        for (int number = 1; number <= parts.size(); number++) {
            S3HttpResponse stored =
                    execute("PUT", key, "partNumber=" + number + "&" + upload, parts.get(number - 1), 200);
            list.append("<Part><PartNumber>").append(number).append("</PartNumber><ETag>");
            list.append(stored.etag()).append("</ETag></Part>");
        }
        byte[] complete = list.append("</CompleteMultipartUpload>").toString().getBytes(UTF_8);
        String completed = execute("POST", key, upload, complete, 200).text();
        if (completed.contains("<Error>")) {
            throw new IOException("the upload of " + key + " cannot be completed: " + completed);
        }
    }

    long list(String after) throws IOException {
        return query("list-type=2&start-after=" + after);
    }

    /** @param query encoded and sorted as for a signature */
    long query(String query) throws IOException {
        return execute("GET", "", query, null, 200).bytes();
    }

    void delete(String key) throws IOException {
        execute("DELETE", key, "", null, 404);
    }

    private S3HttpResponse execute(String method, String key, String query, byte @Nullable [] body, int acceptedStatus)
            throws IOException {
        return execute(method, key, query, "", body, acceptedStatus);
    }

    private S3HttpResponse execute(
            String method, String key, String query, String copySource, byte @Nullable [] body, int acceptedStatus)
            throws IOException {
        return check(method, key, exchange(method, headOf(method, key, query, copySource, body), body), acceptedStatus);
    }

    private String pathOf(String key) {
        return "/" + target.bucket() + (key.isEmpty() ? "" : "/" + key);
    }

    private String headOf(String method, String key, String query, String copySource, byte @Nullable [] body) {
        String path = pathOf(key);
        SigV4Signer.Signed signed = signature.sign(method, path, query, host, copySource);
        return method + " " + path + (query.isEmpty() ? "" : "?" + query) + " HTTP/1.1\r\nHost: " + host
                + "\r\nUser-Agent: anvil-bench\r\nx-amz-date: " + signed.time() + "\r\nx-amz-content-sha256: "
                + SigV4Signer.UNSIGNED + (copySource.isEmpty() ? "" : "\r\nx-amz-copy-source: " + copySource)
                + (target.sessionToken().isEmpty() ? "" : "\r\nx-amz-security-token: " + target.sessionToken())
                + "\r\nAuthorization: " + signed.authorization()
                + (body == null && !method.equals("PUT") && !method.equals("POST")
                        ? "\r\n\r\n"
                        : "\r\nContent-Length: " + (body == null ? 0 : body.length) + "\r\n\r\n");
    }

    private S3HttpResponse check(String method, String key, S3HttpResponse answer, int acceptedStatus)
            throws IOException {
        if (S3HttpResponse.isFailure(answer.status()) && answer.status() != acceptedStatus) {
            throw new IOException(
                    method + " " + pathOf(key) + " was answered with HTTP " + answer.status() + " " + answer.text());
        }
        return answer;
    }

    /** The server may have closed an idle connection. A request without any response is sent again on a new one. */
    private S3HttpResponse exchange(String method, String head, byte @Nullable [] body) throws IOException {
        HttpConnection connection = idle.pollFirst();
        if (connection != null) {
            try {
                return exchangeOn(connection, method, head, body);
            } catch (EOFException | SocketException e) {
                if (!connection.wasUsed()) {
                    throw e;
                }
            }
        }
        return exchangeOn(connect(new Socket(), BUFFER_BYTES), method, head, body);
    }

    private S3HttpResponse exchangeOn(HttpConnection connection, String method, String head, byte @Nullable [] body)
            throws IOException {
        boolean kept = false;
        try {
            S3HttpResponse answer = connection.exchange(method, head, body, variesContents && method.equals("PUT"));
            kept = answer.keepsConnection();
            return answer;
        } finally {
            if (kept) {
                idle.addFirst(connection);
            } else {
                connection.close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (HttpConnection connection = idle.poll(); connection != null; connection = idle.poll()) {
            connection.close();
        }
    }
}
