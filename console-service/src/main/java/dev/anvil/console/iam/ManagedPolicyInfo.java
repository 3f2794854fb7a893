package dev.anvil.console.iam;

import dev.anvil.client.XmlResponseElement;

/**
 * A policy that can be attached to several identities.
 *
 * @param attachments the number of identities that it is attached to
 */
public record ManagedPolicyInfo(String name, String arn, String description, String version, int attachments) {
    static ManagedPolicyInfo of(XmlResponseElement element) {
        return new ManagedPolicyInfo(
                element.text("PolicyName"),
                element.text("Arn"),
                element.text("Description"),
                element.text("DefaultVersionId"),
                Integer.parseInt(element.text("AttachmentCount")));
    }

    /** Returns whether the policy exists in every account and cannot be changed. */
    public boolean predefined() {
        return isPredefined(arn);
    }

    static boolean isPredefined(String arn) {
        return arn.startsWith("arn:aws:iam::aws:");
    }
}
