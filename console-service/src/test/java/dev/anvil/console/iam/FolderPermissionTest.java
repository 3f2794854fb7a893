package dev.anvil.console.iam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.api.v1.Denial;
import dev.anvil.client.FolderPermission;
import dev.anvil.console.page.ProblemException;
import dev.anvil.model.ShortPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FolderPermissionTest {
    @ParameterizedTest
    @EnumSource
    void storedDocumentIsShownAsTheSameSentence(FolderPermission.Level level) {
        for (FolderPermission grant : List.of(
                FolderPermission.of(level, "team-files", "/what?/${x}"),
                FolderPermission.of(level, "team-files", ""),
                FolderPermission.of(level, "*", ""))) {
            assertThat(PolicyLinter.check(grant.document(), false)).isEmpty();
            assertThat(grant.name()).matches("[A-Za-z0-9-]{1,128}");
            assertThat(PolicyInWords.of("", PolicyFormatter.format(grant.document()))
                            .sentences())
                    .containsExactly("May " + grant.text());
        }
    }

    @Test
    void editedDocumentIsNotShownAsAGrant() {
        String edited = FolderPermission.of(FolderPermission.Level.UPLOAD, "inbox", "")
                .document()
                .replace("s3:PutObject", "s3:*");

        assertThat(PolicyInWords.of("", edited).sentences().getFirst())
                .startsWith("Allows s3:*, ")
                .endsWith(" on inbox/*");
        assertThat(PolicyInWords.of("", new ShortPolicy("*", "*").document()).sentences())
                .containsExactly("Allows everything");
    }

    @Test
    void examplesOfTheEditorAreGrants() {
        assertThat(PolicyExamples.IDENTITY_POLICIES.values())
                .extracting(example -> PolicyInWords.of("", example).sentences().getFirst())
                .startsWith("May read BUCKET", "May read and write BUCKET/FOLDER/");
        assertThat(PolicyExamples.IDENTITY_POLICIES.get("A home folder for each user"))
                .contains("\"s3:prefix\": \"home/${aws:username}/*\"");
    }

    @Test
    void folderDoesNotIncludeItsNeighbours() {
        assertThat(FolderPermission.of(FolderPermission.Level.MANAGE, "team-files", "carla")
                        .document())
                .contains("team-files/carla/*", "\"s3:prefix\":\"carla/*\"")
                .containsOnlyOnce("s3:*");
        assertThatThrownBy(() -> IdentityPolicyController.permission(FolderPermission.Level.READ, "*", "carla"))
                .isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> IdentityPolicyController.permission(FolderPermission.Level.READ, "team*", ""))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void proposalsTakeTheWildcardsOfAClientLiterally() {
        Denial read = Denial.newBuilder()
                .setAction("s3:GetObject")
                .setResource("arn:aws:s3:::photos/*/*")
                .setAllowable(true)
                .build();
        Denial listing = Denial.newBuilder()
                .setAction("s3:ListBucket")
                .setResource("arn:aws:s3:::photos")
                .setListedPrefix("?/a")
                .setAllowable(true)
                .build();

        assertThat(SuggestedPolicy.of(read).getFirst().document()).contains("photos/${*}/${*}\"");
        assertThat(SuggestedPolicy.of(read).getLast().document()).contains("photos/${*}/*\"");
        assertThat(SuggestedPolicy.of(listing).getFirst().document())
                .contains("StringEquals\":{\"s3:prefix\":\"${?}/a\"");
        assertThat(SuggestedPolicy.of(listing).getLast().document()).contains("StringLike\":{\"s3:prefix\":\"${?}/*\"");
    }

    @Test
    void proposalsWarnIfTheyReachBeyondTheRequest() {
        Denial read = Denial.newBuilder()
                .setAction("s3:GetObject")
                .setResource("arn:aws:s3:::photos/a")
                .setAllowable(true)
                .build();
        Denial policy = Denial.newBuilder()
                .setAction("s3:PutBucketPolicy")
                .setResource("arn:aws:s3:::photos")
                .setAllowable(true)
                .build();

        assertThat(SuggestedPolicy.warnings(read, false)).isEmpty();
        assertThat(SuggestedPolicy.warnings(read, true))
                .singleElement()
                .asString()
                .contains("all of its sessions");
        assertThat(SuggestedPolicy.warnings(policy, false))
                .singleElement()
                .asString()
                .contains("all files");
    }

    @Test
    void chosenTenantStaysInTheLinksOfAccess() {
        assertThat(ChosenTenantFilter.withTenant("/access/users/bob", "a&b"))
                .isEqualTo("/access/users/bob?tenant=a%26b");
        assertThat(ChosenTenantFilter.withTenant("/access/policy?arn=x", "acme"))
                .endsWith("?arn=x&tenant=acme");
        assertThat(ChosenTenantFilter.withTenant("/access/users?tenant=other", "acme"))
                .endsWith("=other");
        assertThat(ChosenTenantFilter.withTenant("/buckets", "acme")).isEqualTo("/buckets");
    }
}
