package dev.anvil.gateway.protocol.s3;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.protocol.MarshallLocation;
import software.amazon.awssdk.core.protocol.MarshallingType;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.core.traits.PayloadTrait;
import software.amazon.awssdk.core.traits.XmlAttributeTrait;
import software.amazon.awssdk.services.s3.model.S3Request;

/** The request of an operation in the API model of S3, from which the AWS SDK is generated. */
record S3Model(List<SdkField<?>> fields) {
    /** Returns empty for operations that the model does not have, such as uploads by forms. */
    static Optional<S3Model> of(S3Operation operation) {
        try {
            Class<?> request = Class.forName(S3Request.class.getPackageName() + "." + operation.apiName() + "Request");
            return Optional.of(
                    new S3Model(((SdkPojo) request.getMethod("builder").invoke(null)).sdkFields()));
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    List<String> headers() {
        return fields.stream()
                .filter(field -> field.location() == MarshallLocation.HEADER)
                .map(field -> field.locationName().toLowerCase(Locale.ROOT))
                .map(name -> name.endsWith("-") ? name + "example" : name)
                .toList();
    }

    /** Returns the paths of the elements below the root of the document, such as {@code /Rule/Status}. */
    List<String> elements() {
        List<String> paths = new ArrayList<>();
        fields.stream()
                .filter(field -> field.containsTrait(PayloadTrait.class))
                .forEach(root -> addChildren(root, "", paths));
        return paths;
    }

    private static void addChildren(SdkField<?> parent, String path, List<String> paths) {
        if (parent.marshallingType() != MarshallingType.SDK_POJO) {
            return;
        }
        for (SdkField<?> field : parent.constructor().get().sdkFields()) {
            if (field.containsTrait(XmlAttributeTrait.class)) {
                continue;
            }
            String child = path + "/" + field.locationName();
            paths.add(child);
            ListTrait list = field.getTrait(ListTrait.class);
            if (list == null) {
                addChildren(field, child, paths);
            } else if (list.isFlattened()) {
                addChildren(list.memberFieldInfo(), child, paths);
            } else {
                String member = child + "/" + list.memberLocationName();
                paths.add(member);
                addChildren(list.memberFieldInfo(), member, paths);
            }
        }
    }
}
