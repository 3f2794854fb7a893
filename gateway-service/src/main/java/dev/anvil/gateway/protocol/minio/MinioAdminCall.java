package dev.anvil.gateway.protocol.minio;

import dev.anvil.gateway.protocol.query.AwsQueryApi;
import dev.anvil.gateway.protocol.query.AwsQueryConditionKeys;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.LazyPages;
import dev.anvil.policy.ConditionContext;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/** A request, and the actions of IAM that it executes in the account of the caller. */
final class MinioAdminCall {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .addHandler(new EmptyPropertyHandler())
            .build();

    /** Limits the number of elements in the XML document of a page. */
    private static final String PAGE = "200";

    /** Accepts unknown properties without a value, which clients send for options that were not used. */
    private static final class EmptyPropertyHandler extends DeserializationProblemHandler {
        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                ValueDeserializer<?> deserializer,
                Object beanOrClass,
                String name) {
            return isEmpty(context.readTree(parser));
        }
    }

    private final MinioAdminRequest request;
    private final boolean administrator;
    private final AwsQueryApi iam;
    private final PayloadCipher cipher;
    private final Set<String> read = new HashSet<>();

    MinioAdminCall(MinioAdminRequest request, boolean administrator, AwsQueryApi iam, PayloadCipher cipher) {
        this.request = request;
        this.administrator = administrator;
        this.iam = iam;
        this.cipher = cipher;
    }

    Caller.User caller() {
        return request.key().owner();
    }

    /** Other callers can only manage their own access keys. */
    boolean isAdministrator() {
        return administrator;
    }

    /**
     * Refuses a caller whose policies deny the action on its own user whatever the body contains. This saves the costly
     * decryption; IAM decides about all other requests afterwards.
     */
    void requireNotDenied(String action) {
        ConditionContext known = new AwsQueryConditionKeys(queryRequest(action, Map.of()));
        AtomicBoolean undecided = new AtomicBoolean();
        boolean denied = Authorizer.denies(caller(), action, caller().arn(), key -> {
            List<String> values = known.of(key);
            if (values.isEmpty()) {
                undecided.set(true);
            }
            return values;
        });
        if (denied && !undecided.get()) {
            throw new MinioAdminException(
                    403, "AccessDenied", "A policy of " + caller().arn() + " explicitly denies " + action + ".");
        }
    }

    private AwsQueryRequest queryRequest(String action, Map<String, String> parameters) {
        return new AwsQueryRequest(
                request.requestId(), request.received(), request.origin(), caller(), action, parameters);
    }

    Instant received() {
        return request.received();
    }

    Optional<String> optional(String parameter) {
        read.add(parameter);
        return request.parameters().first(parameter).filter(value -> !value.isEmpty());
    }

    String required(String parameter) {
        return optional(parameter)
                .orElseThrow(() -> MinioAdminException.invalid("The parameter " + parameter + " is missing."));
    }

    /** Returns all values of a parameter that may be repeated. */
    List<String> all(String parameter) {
        read.add(parameter);
        return request.parameters().values(parameter).stream()
                .filter(value -> !value.isEmpty())
                .toList();
    }

    <T> T body(Class<T> type) {
        return parse(request.body(), type);
    }

    <T> T encryptedBody(Class<T> type) {
        return parse(cipher.decrypt(request.key().secrets().getFirst(), request.body()), type);
    }

    byte[] encrypt(byte[] content) {
        return cipher.encrypt(request.key().secrets().getFirst(), content);
    }

    /** Returns whether a value of a JSON document is null, or an empty text, list or object. */
    static boolean isEmpty(JsonNode value) {
        return value.isNull()
                || (value.isContainer() ? value.isEmpty() : value.asString("").isEmpty());
    }

    /** The message does not contain values, which may be secrets. */
    private static <T> T parse(byte[] json, Class<T> type) {
        try {
            T value = JSON.readValue(json, type);
            if (value != null) {
                return value;
            }
        } catch (UnrecognizedPropertyException e) {
            throw MinioAdminException.notImplemented(
                    "The property '" + e.getPropertyName() + "' is not supported. Nothing was changed.");
        } catch (JacksonException _) {
            // Reported below.
        }
        throw new MinioAdminException(400, "XMinioAdminConfigBadJSON", "The body is not the expected JSON document.");
    }

    /**
     * Executes an action with the permissions of the caller, exactly like a request to the API of IAM. Changes are
     * refused if a parameter of the request was not read before.
     */
    XmlElement execute(String action, Map<String, String> parameters) {
        if (!action.startsWith("Get") && !action.startsWith("List")) {
            requireAllRead();
        }
        try {
            Consumer<XmlWriter> result = iam.execute(queryRequest(action, parameters));
            ByteArrayOutputStream xml = new ByteArrayOutputStream();
            XmlWriter writer = new XmlWriter(xml).open("Result");
            result.accept(writer);
            writer.close().finish();
            return XmlReader.parse(xml.toByteArray());
        } catch (AwsQueryException e) {
            throw MinioAdminException.of(e, action);
        }
    }

    private void requireAllRead() {
        request.parameters().all().stream()
                .filter(parameter -> !parameter.value().isEmpty() && !read.contains(parameter.name()))
                .findFirst()
                .ifPresent(parameter -> {
                    throw MinioAdminException.notImplemented(
                            "The parameter '" + parameter.name() + "' is not supported. Nothing was changed.");
                });
    }

    /** Returns the result, or empty if the user, group or policy does not exist. */
    Optional<XmlElement> find(String action, Map<String, String> parameters) {
        try {
            return Optional.of(execute(action, parameters));
        } catch (MinioAdminException e) {
            if (e.isNotFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the items of a list. The first page is read at once, and each further one when it is needed. */
    Stream<XmlElement> list(String action, String list, Map<String, String> parameters) {
        Map<String, String> first = new HashMap<>(parameters);
        first.put("MaxItems", PAGE);
        return LazyPages.ofIam(
                        first,
                        next -> execute(action, next),
                        (page, name) -> page.text(name).orElse(""))
                .flatMap(page -> page.child(list).stream())
                .flatMap(element -> element.children("member").stream());
    }

    static String text(XmlElement element, String child) {
        return element.text(child).orElse("");
    }
}
