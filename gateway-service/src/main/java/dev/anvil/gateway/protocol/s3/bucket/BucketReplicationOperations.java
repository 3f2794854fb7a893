package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;
import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.metadata.v1.GetReplicationRulesRequest;
import dev.anvil.metadata.v1.PutReplicationRulesRequest;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc.ReplicationCatalogueBlockingStub;
import dev.anvil.metadata.v1.ReplicationRules;
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import io.grpc.Channel;
import java.time.Duration;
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

    /** Starting a replication waits for the running commits, and stopping one deletes its queue. */
    private static final Duration CHANGE_WAIT = Duration.ofSeconds(40);

    private final BucketSettingStore settings;
    private final ReplicationCatalogueBlockingStub catalogue;

    BucketReplicationOperations(BucketSettingStore settings, Channel metadata) {
        this.settings = settings;
        this.catalogue = ReplicationCatalogueGrpc.newBlockingStub(metadata);
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_REPLICATION, this::get),
                onBucket(S3Operation.PUT_BUCKET_REPLICATION, this::put),
                onBucket(S3Operation.DELETE_BUCKET_REPLICATION, this::delete));
    }

    private S3Response get(S3Request.OfBucket request) {
        GetReplicationRulesRequest query = GetReplicationRulesRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(request.bucket().id()))
                .build();
        ReplicationRules rules = request.bucket().id().at() == null
                ? callOnce(() -> catalogue.getReplicationRules(query))
                : ReplicationRules.getDefaultInstance();
        if (rules.getRulesList().isEmpty()) {
            throw new S3ErrorException(S3ErrorCode.REPLICATION_CONFIGURATION_NOT_FOUND)
                    .with("BucketName", request.bucket().name().value());
        }
        return S3Response.ok().xml(xml -> {
            xml.openRoot(ROOT).element("Role", rules.getRole());
            rules.getRulesList().forEach(rule -> xml.fragment(rule.getXml()));
            xml.close();
        });
    }

    private S3Response put(S3Request.OfBucket request) {
        ReplicationRules rules = XmlReader.parse(settings.body(request), ROOT, BucketReplicationOperations::rules);
        store(request, rules);
        return S3Response.ok();
    }

    private S3Response delete(S3Request.OfBucket request) {
        store(request, ReplicationRules.getDefaultInstance());
        return S3Response.noContent();
    }

    /** The catalogue refuses targets that do not belong to the owner of the bucket. */
    private void store(S3Request.OfBucket request, ReplicationRules rules) {
        PutReplicationRulesRequest change = PutReplicationRulesRequest.newBuilder()
                .setBucket(request.bucket().name().value())
                .setBucketId(IdBytesConverter.of(request.bucket().id()))
                .setRules(rules)
                .build();
        String caller = request.context().caller().description();
        var _ = callOnce(
                catalogue.withInterceptors(AuditActorContext.clientInterceptor(caller)),
                CHANGE_WAIT,
                stub -> stub.putReplicationRules(change));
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
        return ReplicationRules.newBuilder()
                .setRole(shortText(document, "Role", MAX_ARN_CHARACTERS))
                .addAllRules(rules)
                .build();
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
        return ReplicationRules.Rule.newBuilder()
                .setTarget(target)
                .setEnabled(enabled)
                .setPriority(priority)
                .setPrefix(prefix)
                .setDeleteMarkers(deleteMarkers)
                .setXml(document.substring(document.indexOf("<Rule>")))
                .build();
    }

    private static String prefix(XmlElement filter) {
        XmlElement conditions = filter.child("And").orElse(filter);
        conditions.refuse("Tag", "Select the objects by a prefix.");
        conditions.refuse("Not", "Select the objects by a prefix.");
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
