package dev.anvil.console.iam;

import dev.anvil.client.FolderPermission;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Example policies by their descriptions. Words in capitals are placeholders. */
final class PolicyExamples {
    private static final String OPENID_CONNECT = "Sign-in with OpenID Connect";
    private static final String ONE_FOLDER =
            new FolderPermission(FolderPermission.Level.WRITE, "BUCKET", "FOLDER/").document();

    static final Map<String, String> IDENTITY_POLICIES = examples(
            "Read one bucket",
            new FolderPermission(FolderPermission.Level.READ, "BUCKET", "").document(),
            "Read and write one folder",
            ONE_FOLDER,
            "A home folder for each user",
            ONE_FOLDER.replace("FOLDER", "home/${aws:username}"),
            "Everything except deleting",
            PolicyFormatter.document("""
            {"Effect": "Allow", "Action": "s3:*", "Resource": "*"},
            {"Effect": "Deny", "Action": "s3:Delete*", "Resource": "*"}\
            """));

    static final Map<String, String> TRUST_POLICIES =
            examples("One user", PolicyFormatter.document("""
                {"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::ACCOUNT:user/NAME"}, "Action": "sts:AssumeRole"}\
                """), OPENID_CONNECT, PolicyFormatter.document("""
                {"Effect": "Allow", "Principal": {"Federated": "arn:aws:iam::ACCOUNT:oidc-provider/PROVIDER"},
                 "Action": "sts:AssumeRoleWithWebIdentity",
                 "Condition": {"StringEquals": {"PROVIDER:aud": "CLIENT-ID"}}}\
                """));

    private PolicyExamples() {}

    /** @param titlesAndDocuments titles and documents by turns */
    private static Map<String, String> examples(String... titlesAndDocuments) {
        Map<String, String> examples = new LinkedHashMap<>();
        for (int i = 0; i < titlesAndDocuments.length; i += 2) {
            examples.put(titlesAndDocuments[i], PolicyFormatter.format(titlesAndDocuments[i + 1]));
        }
        return Collections.unmodifiableMap(examples);
    }
}
