package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.queue.ReplicationRules;
import dev.anvil.gateway.backend.catalogue.ReplicationRuleCatalogue;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Serves the replication configuration of buckets. Rules are returned with exactly the elements that the client sent,
 * because tools such as OpenTofu take any other element for a change.
 */
@Component
final class BucketReplicationOperations implements S3OperationProvider {
    private static final String ROOT = "ReplicationConfiguration";
    private static final String ARN_PREFIX = "arn:aws:s3:::";
    private static final int MAX_ID_CHARACTERS = 255;
    private static final int MAX_ARN_CHARACTERS = 2_048;

    private final BucketSettingStore settings;
    private final ReplicationRuleCatalogue catalogue;

    BucketReplicationOperations(BucketSettingStore settings, ReplicationRuleCatalogue catalogue) {
        this.settings = settings;
        this.catalogue = catalogue;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_REPLICATION, this::get),
                onBucket(S3Operation.PUT_BUCKET_REPLICATION, this::put),
                onBucket(S3Operation.DELETE_BUCKET_REPLICATION, this::delete));
    }

    private S3Response get(S3Request.OfBucket request) {
        ReplicationRules rules =
                request.bucket().id().at() == null ? catalogue.get(request.bucket()) : ReplicationRules.NONE;
        if (rules.rules().isEmpty()) {
            throw new S3ErrorException(S3ErrorCode.REPLICATION_CONFIGURATION_NOT_FOUND)
                    .with("BucketName", request.bucket().name().value());
        }
        return S3Response.ok().xml(xml -> {
            xml.openRoot(ROOT).element("Role", rules.role());
            rules.rules().forEach(rule -> xml.fragment(rule.xml()));
            xml.close();
        });
    }

    private S3Response put(S3Request.OfBucket request) {
        ReplicationRules rules = XmlReader.parse(settings.body(request), ROOT, BucketReplicationOperations::rules);
        catalogue.put(request.bucket(), rules, request.context().caller().description());
        return S3Response.ok();
    }

    private S3Response delete(S3Request.OfBucket request) {
        catalogue.put(
                request.bucket(),
                ReplicationRules.NONE,
                request.context().caller().description());
        return S3Response.noContent();
    }

    private static ReplicationRules rules(XmlElement document) {
        List<ReplicationRules.Rule> rules = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (XmlElement rule : document.children("Rule")) {
            String id = shortText(rule, "ID", MAX_ID_CHARACTERS);
            if (!id.isEmpty() && !ids.add(id)) {
                throw invalid("Several rules have the ID '" + id + "'.");
            }
            rules.add(rule(rule));
        }
        if (rules.isEmpty()) {
            throw XmlReader.malformed();
        }
        return new ReplicationRules(shortText(document, "Role", MAX_ARN_CHARACTERS), rules);
    }

    private static ReplicationRules.Rule rule(XmlElement rule) {
        Optional<XmlElement> filter = rule.child("Filter");
        String prefix =
                filter.isPresent() ? prefix(filter.get()) : rule.text("Prefix").orElse("");
        // As at AWS, rules in the older form, without a filter, copy delete markers.
        boolean deleteMarkers = rule.child("DeleteMarkerReplication")
                .map(BucketReplicationOperations::isEnabled)
                .orElse(filter.isEmpty());
        refuseDisabled(rule, "ExistingObjectReplication", "Existing objects are always copied.");
        rule.child("SourceSelectionCriteria").ifPresent(criteria -> {
            refuseDisabled(criteria, "SseKmsEncryptedObjects", "Objects with SSE-KMS are always copied.");
            refuseDisabled(criteria, "ReplicaModifications", "Changes of replicas are always copied.");
        });
        String target = target(rule.requiredChild("Destination"));
        boolean enabled = isEnabled(rule);
        int priority = priority(rule.text("Priority").orElse("0").strip());
        // The copy reads all elements, also unknown ones.
        rule.requireAllRead();
        String document = XmlWriter.document(xml -> copy(rule, xml));
        return new ReplicationRules.Rule(
                target, enabled, priority, prefix, deleteMarkers, document.substring(document.indexOf("<Rule>")));
    }

    private static String prefix(XmlElement filter) {
        XmlElement conditions = filter.child("And").orElse(filter);
        conditions.refuse("Tag", "Select the objects by a prefix.");
        return conditions.text("Prefix").orElse("");
    }

    private static String target(XmlElement destination) {
        for (String name : List.of("Account", "AccessControlTranslation", "EncryptionConfiguration")) {
            destination.refuse(name, "The target determines the owner and the encryption of the copies.");
        }
        for (String name : List.of("Metrics", "ReplicationTime")) {
            destination.refuse(name, "Operators see the delay with `anvil admin replications list`.");
        }
        if (!destination.text("StorageClass").orElse("STANDARD").equals("STANDARD")) {
            destination.refuse("StorageClass", "Copies have the storage class of their originals.");
        }
        String arn = shortText(destination, "Bucket", MAX_ARN_CHARACTERS).strip();
        if (!arn.startsWith(ARN_PREFIX)) {
            throw invalid("The destination '" + arn + "' is not " + ARN_PREFIX + " followed by the name of a target.");
        }
        return arn.substring(ARN_PREFIX.length());
    }

    private static int priority(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            throw XmlReader.malformed();
        }
    }

    private static boolean isEnabled(XmlElement element) {
        return switch (element.requiredText("Status")) {
            case "Enabled" -> true;
            case "Disabled" -> false;
            default -> throw XmlReader.malformed();
        };
    }

    private static void refuseDisabled(XmlElement parent, String name, String advice) {
        if (!parent.child(name).map(BucketReplicationOperations::isEnabled).orElse(true)) {
            parent.refuse(name, advice);
        }
    }

    private static String shortText(XmlElement parent, String name, int maxCharacters) {
        String text = parent.text(name).orElse("");
        if (text.length() > maxCharacters) {
            throw invalid("The element '" + name + "' has more than " + maxCharacters + " characters.");
        }
        return text;
    }

    private static void copy(XmlElement element, XmlWriter xml) {
        List<XmlElement> children = element.children();
        xml.open(element.name()).text(children.isEmpty() ? element.text() : "");
        children.forEach(child -> copy(child, xml));
        xml.close();
    }

    private static S3ErrorException invalid(String message) {
        return new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT, message);
    }
}
