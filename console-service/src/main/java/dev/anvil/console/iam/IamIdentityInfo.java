package dev.anvil.console.iam;

import dev.anvil.client.XmlResponseElement;
import java.time.Instant;

/**
 * A user, group or role.
 *
 * @param boundary the ARN of the permissions boundary, or empty
 * @param trustPolicy who may assume the role; empty for users and groups
 */
public record IamIdentityInfo(
        IamIdentityType kind,
        String name,
        String arn,
        Instant created,
        String description,
        String boundary,
        String trustPolicy) {
    static IamIdentityInfo of(IamIdentityType type, XmlResponseElement element) {
        return new IamIdentityInfo(
                type,
                element.text(type.title() + "Name"),
                element.text("Arn"),
                element.time("CreateDate"),
                element.text("Description"),
                element.child("PermissionsBoundary").text("PermissionsBoundaryArn"),
                element.decoded("AssumeRolePolicyDocument"));
    }
}
