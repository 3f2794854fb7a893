package dev.anvil.console.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.AuditEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditSentenceTest {
    private static String text(String actor, String action, String subject, String detail) {
        return AuditSentence.of(
                        AuditEntry.newBuilder()
                                .setAuditId(1)
                                .setActor(actor)
                                .setAction(action)
                                .setSubject(subject)
                                .setDetail(detail)
                                .build(),
                        "default",
                        "701093657997")
                .text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        bucket.setting; photos; policy set, public; made photos public
        bucket.setting; photos; policy set; changed the policy of photos
        bucket.setting; photos; cors removed; removed the CORS rules of photos
        bucket.delete; photos; deleted (result unknown); deleted the bucket photos (result unknown)
        branch.merge; photos; started from next; started to merge a branch into photos
        user.create; default/ada; client id A; created the user ada
        object.purge; photos; {subject}.txt; deleted {subject}.txt in photos permanently
        iam:CreateRole; default; RoleName=auditor, Path=/; created the role auditor
        iam:AttachGroupPolicy; default; GroupName=a,b, PolicyArn=policy/read; attached the policy read to a,b
        iam:AddUserToGroup; default; GroupName=staff, UserName=ada; added ada to the group staff
        iam:CreateAccessKey; default; Description=x, UserName=eve; performed iam:CreateAccessKey on default
        node.state; second (a149ead9); DRAINING; started to drain the node second
        later.action; photos; anything; performed later.action on photos
        """)
    void changesAreSentences(String action, String subject, String detail, String expected) {
        assertThat(text("default/admin (AKIA1)", action, subject, detail)).isEqualTo("admin " + expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        default/admin (AKIA1); admin
        arn:aws:iam::701093657997:user/office/admin; admin
        acme/bob (AKIA2); acme/bob
        arn:aws:iam::701093657997:root; root
        arn:aws:sts::701093657997:assumed-role/staff/admin started by arn:aws:iam::1:user/eve; staff/admin
        arn:aws:iam::111122223333:user/admin; 111122223333/admin
        a service; Anvil
        """)
    void actorsHaveNames(String recorded, String name) {
        assertThat(text(recorded, "sweep.resume", "catalogue", "")).isEqualTo(name + " resumed the deletion of shards");
    }
}
