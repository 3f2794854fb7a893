package dev.anvil.gateway.protocol.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.Method;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OperationRouterTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    GET    | /                                    | LIST_BUCKETS
                    GET    | /?x-id=ListBuckets                   | LIST_BUCKETS
                    PUT    | /b                                   | CREATE_BUCKET
                    HEAD   | /b                                   | HEAD_BUCKET
                    DELETE | /b                                   | DELETE_BUCKET
                    GET    | /b                                   | LIST_OBJECTS
                    GET    | /b?prefix=a&foo                      | LIST_OBJECTS
                    GET    | /b?list-type=2                       | LIST_OBJECTS_V2
                    GET    | /b?list-type=1                       | LIST_OBJECTS
                    GET    | /b?versions                          | LIST_OBJECT_VERSIONS
                    GET    | /b?uploads                           | LIST_MULTIPART_UPLOADS
                    GET    | /b?location                          | GET_BUCKET_LOCATION
                    GET    | /b?events=s3:ObjectCreated:*&prefix= | LISTEN_BUCKET_NOTIFICATION
                    GET    | /b?anvil-events&wait=20              | READ_EVENTS
                    GET    | /?events=b&events=a&prefix=          | LISTEN_ACCOUNT_NOTIFICATION
                    POST   | /b?delete                            | DELETE_OBJECTS
                    POST   | /b                                   | POST_OBJECT
                    POST   | /b?anvil-history=Restore             | BUCKET_HISTORY
                    POST   | /?anvil-history=UndeleteBucket       | ACCOUNT_HISTORY
                    PUT    | /b?versioning                        | PUT_BUCKET_VERSIONING
                    GET    | /b?analytics                         | LIST_BUCKET_ANALYTICS_CONFIGURATIONS
                    GET    | /b?analytics&id=1                    | GET_BUCKET_ANALYTICS_CONFIGURATION
                    GET    | /b/k                                 | GET_OBJECT
                    GET    | /b/k?partNumber=1                    | GET_OBJECT
                    GET    | /b/k?uploadId=u                      | LIST_PARTS
                    GET    | /b/k?attributes                      | GET_OBJECT_ATTRIBUTES
                    HEAD   | /b/k?versionId=1                     | HEAD_OBJECT
                    PUT    | /b/k                                 | PUT_OBJECT
                    PUT    | /b/k?x-id=PutObject&color=red        | PUT_OBJECT
                    PUT    | /b/k?X-Amz-Signature=0&X-Amz-Date=   | PUT_OBJECT
                    GET    | /b/k?response-content-type=a&x-b     | GET_OBJECT
                    PUT    | /b?metrics&id=1                      | PUT_BUCKET_METRICS_CONFIGURATION
                    OPTIONS| /b/k?uploadId=u                      | PREFLIGHT_OBJECT
                    PUT    | /b/k?partNumber=1&uploadId=u         | UPLOAD_PART
                    PUT    | /b/k?acl                             | PUT_OBJECT_ACL
                    POST   | /b/k?uploads                         | CREATE_MULTIPART_UPLOAD
                    POST   | /b/k?uploadId=u                      | COMPLETE_MULTIPART_UPLOAD
                    DELETE | /b/k?uploadId=u                      | ABORT_MULTIPART_UPLOAD
                    DELETE | /b/k?versionId=1                     | DELETE_OBJECT
                    DELETE | /b/k?tagging                         | DELETE_OBJECT_TAGGING
                    DELETE | /b/k?versionId=                      | DELETE_OBJECT
                    DELETE | /b/k?x-mine                          | DELETE_OBJECT
                    DELETE | /b/k?annotation&annotationName=a     | DELETE_OBJECT_ANNOTATION
                    GET    | /b/k?part&partNumber=1&uploadId=u    | GET_PART
                    OPTIONS| /b/k                                 | PREFLIGHT_OBJECT
                    """)
    void recognisesAnOperation(String method, String uri, S3Operation expected) {
        assertThat(route(method, uri, Map.of())).isEqualTo(expected);
    }

    @Test
    void putWithCopySourceIsACopy() {
        Map<String, List<String>> source = Map.of("X-Amz-Copy-Source", List.of("/b/other"));
        assertThat(route("PUT", "/b/k", source)).isEqualTo(S3Operation.COPY_OBJECT);
        assertThat(route("PUT", "/b/k?uploadId=u&partNumber=2", source)).isEqualTo(S3Operation.UPLOAD_PART_COPY);
    }

    @Test
    void replicasHaveTheIdOfTheirOriginal() {
        Map<String, List<String>> replica = Map.of("x-minio-source-replication-request", List.of("true"));
        assertThat(route("PUT", "/b/k?versionId=1", replica)).isEqualTo(S3Operation.PUT_OBJECT);
        assertThat(route("POST", "/b/k?uploads&versionId=1", replica)).isEqualTo(S3Operation.CREATE_MULTIPART_UPLOAD);
        assertThatThrownBy(() -> route("POST", "/b/k?uploadId=u&versionId=1", replica))
                .isInstanceOf(S3ErrorException.class);
    }

    /** Otherwise a newer client could delete or overwrite an object when it changes one of its settings. */
    @ParameterizedTest
    @CsvSource({"PUT,/b/k?new", "DELETE,/b/k?new", "PUT,/b?new=", "DELETE,/b?new&x-id=1", "POST,/b?new"})
    void unknownSubresourceIsNotImplemented(String method, String uri) {
        assertThatThrownBy(() -> route(method, uri, Map.of()))
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(S3ErrorCode.NOT_IMPLEMENTED));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    PUT    | /b/k?uploadId=u              | INVALID_ARGUMENT
                    PUT    | /b/k?partNumber=1            | INVALID_ARGUMENT
                    PUT    | /b/k?partnumber=1&uploadid=u | INVALID_ARGUMENT
                    DELETE | /b/k?uploadid=u              | INVALID_ARGUMENT
                    DELETE | /b/k?VersionId=1             | INVALID_ARGUMENT
                    PUT    | /b/k?versionId=1             | INVALID_ARGUMENT
                    PUT    | /b/k?acl&tagging             | INVALID_ARGUMENT
                    GET    | /b?acl&policy                | INVALID_ARGUMENT
                    DELETE | /b/k?uploadId=u&partNumber=1 | INVALID_ARGUMENT
                    DELETE | /b?id=1                      | METHOD_NOT_ALLOWED
                    DELETE | /b/k?acl                     | METHOD_NOT_ALLOWED
                    DELETE | /b?acl=1                     | METHOD_NOT_ALLOWED
                    DELETE | /b/k?uploads                 | METHOD_NOT_ALLOWED
                    POST   | /b?versioning                | METHOD_NOT_ALLOWED
                    """)
    void refusesParametersThatNoOperationDefinesTogether(String method, String uri, S3ErrorCode code) {
        assertThatThrownBy(() -> route(method, uri, Map.of()))
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(code));
    }

    /** Tests all pairs of sub-resources with every method. No operation that changes something ignores one of them. */
    @ParameterizedTest
    @CsvSource({"PUT,/b", "DELETE,/b", "POST,/b", "PUT,/b/k", "DELETE,/b/k", "POST,/b/k"})
    void operationsThatChangeSomethingIgnoreNoSubresource(String method, String path) {
        Set<String> names = new TreeSet<>();
        for (S3Operation operation : S3Operation.values()) {
            if ((operation.level() == ResourceLevel.OBJECT) == path.equals("/b/k")) {
                names.addAll(operation.route().parameters());
            }
        }
        Set<String> qualifiers = Set.of("id", "annotationName");
        for (String one : names) {
            for (String other : names) {
                S3Operation meant;
                try {
                    meant = route(method, path + "?" + one + "=1&" + other + "=1", Map.of());
                } catch (S3ErrorException refused) {
                    assertThat(refused.code().status()).isBetween(400, 499);
                    continue;
                }
                Set<String> ignored = new TreeSet<>(Set.of(one));
                ignored.add(other);
                ignored.removeAll(meant.route().parameters());
                assertThat(qualifiers)
                        .as("%s with %s and %s", meant, one, other)
                        .containsAll(ignored);
                assertThat(meant.route().parameters()).isNotEmpty();
            }
        }
    }

    @Test
    void unusedMethodsAreNotAllowed() {
        assertThatThrownBy(() -> route("POST", "/b/k", Map.of()))
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(S3ErrorCode.METHOD_NOT_ALLOWED));
    }

    @ParameterizedTest
    @EnumSource(S3Operation.class)
    void everyOperationDeclaresItsPermission(S3Operation operation) {
        boolean preflight = operation == S3Operation.PREFLIGHT_BUCKET || operation == S3Operation.PREFLIGHT_OBJECT;
        assertThat(operation.permission().action().isPresent()).isNotEqualTo(preflight);
        assertThat(operation.permission().scope() == OperationPermission.Scope.NONE)
                .isEqualTo(preflight);
    }

    @Test
    void routesAreUnique() {
        Map<String, S3Operation> seen = new HashMap<>();
        for (S3Operation operation : S3Operation.values()) {
            Route route = operation.route();
            String place = route.level() == ResourceLevel.NEW_BUCKET
                    ? "BUCKET"
                    : route.level().name();
            Set<String> demands = new TreeSet<>(route.parameters());
            route.values().forEach((name, value) -> demands.add(name + "=" + value));
            demands.addAll(route.headers());
            S3Operation other = seen.put(route.method() + " " + place + " " + demands, operation);
            assertThat(other).as("recognised by the same as %s", operation).isNull();
        }
    }

    private static S3Operation route(String method, String uri, Map<String, List<String>> headers) {
        int question = uri.indexOf('?');
        String path = question < 0 ? uri : uri.substring(0, question);
        RequestTarget target = path.equals("/")
                ? RequestTarget.of("", "")
                : path.equals("/b") ? RequestTarget.of("bucket", "") : RequestTarget.of("bucket", "k");
        return OperationRouter.route(
                Method.of(method).orElseThrow(),
                target,
                QueryParameters.parse(question < 0 ? null : uri.substring(question + 1)),
                RequestHeaders.of(headers));
    }
}
