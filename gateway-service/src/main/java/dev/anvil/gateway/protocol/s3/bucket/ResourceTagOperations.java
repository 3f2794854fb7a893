package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.gateway.protocol.s3.S3ControlCall;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.header.TagCodec;
import dev.anvil.policy.ConditionContext;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlReader;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Serves the operations of S3 Control, which read and change single tags of a bucket. */
@Component
final class ResourceTagOperations implements S3OperationProvider {
    private static final String NAMESPACE = "http://awss3control.amazonaws.com/doc/2018-08-20/";
    private static final String REQUEST_TAG = "aws:requesttag/";

    private final BucketSettingStore settings;
    private final S3RequestAuthorizer authorizer;
    private final TenantSource tenants;

    ResourceTagOperations(BucketSettingStore settings, S3RequestAuthorizer authorizer, TenantSource tenants) {
        this.settings = settings;
        this.authorizer = authorizer;
        this.tenants = tenants;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.LIST_TAGS_FOR_RESOURCE, this::list),
                onBucket(S3Operation.TAG_RESOURCE, this::tag),
                onBucket(S3Operation.UNTAG_RESOURCE, this::untag));
    }

    private S3Response list(S3Request.OfBucket request) {
        requireOwner(request);
        List<Tag> tags = BucketTaggingXml.tags(settings.current(request).setting(BucketSetting.TAGGING));
        return S3Response.ok().xml(xml -> {
            xml.openWith("ListTagsForResourceResult", "xmlns", NAMESPACE);
            TagCodec.write(xml, "Tags", tags);
            xml.close();
        });
    }

    private S3Response tag(S3Request.OfBucket request) {
        List<Tag> tags = XmlReader.parse(
                settings.body(request),
                "TagResourceRequest",
                root -> TagCodec.of(root.requiredChild("Tags"), TagCodec.MAX_OF_BUCKET));
        return replace(request, tags.stream().map(Tag::key).toList(), tags);
    }

    private S3Response untag(S3Request.OfBucket request) {
        List<String> keys = request.context().parameters().values("tagKeys");
        if (keys.isEmpty() || keys.size() > TagCodec.MAX_OF_BUCKET) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_TAG,
                    "The request must have 1 to " + TagCodec.MAX_OF_BUCKET + " parameters tagKeys.");
        }
        return replace(request, keys, List.of());
    }

    /** Removes the tags with these keys, and adds the others. */
    private S3Response replace(S3Request.OfBucket request, List<String> keys, List<Tag> added) {
        requireOwner(request);
        authorizer.authorizeTagChange(request, conditionKeys(keys, added));
        settings.update(request, BucketSetting.TAGGING, document -> {
            Stream<Tag> kept = BucketTaggingXml.tags(document).stream().filter(tag -> !keys.contains(tag.key()));
            return BucketTaggingXml.documentUnlessEmpty(
                    TagCodec.checked(Stream.concat(kept, added.stream()).toList(), TagCodec.MAX_OF_BUCKET));
        });
        return S3Response.noContent();
    }

    private static ConditionContext conditionKeys(List<String> keys, List<Tag> added) {
        return key -> key.equalsIgnoreCase("aws:TagKeys") ? keys : requestedValues(key, added);
    }

    /** Condition keys are not case-sensitive, but tags are. If a tag has exactly this key, only its value counts. */
    private static List<String> requestedValues(String conditionKey, List<Tag> added) {
        List<Tag> matching = added.stream()
                .filter(tag -> conditionKey.equalsIgnoreCase(REQUEST_TAG + tag.key()))
                .toList();
        List<Tag> exact = matching.stream()
                .filter(tag -> conditionKey.endsWith(tag.key()))
                .toList();
        return (exact.isEmpty() ? matching : exact).stream().map(Tag::value).toList();
    }

    /** The account in the request is the expected owner of the bucket. */
    private void requireOwner(S3Request.OfBucket request) {
        String account = request.context().header(S3ControlCall.ACCOUNT_HEADER).orElse("");
        if (tenants.findByCanonicalId(request.bucket().ownerId())
                .filter(owner -> owner.accountNames().contains(account))
                .isEmpty()) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "The bucket does not belong to the account in " + S3ControlCall.ACCOUNT_HEADER + ".");
        }
    }
}
