package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.model.AdminRole;
import dev.anvil.model.IamErrorCode;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Actions for users. */
@GlobalComponent
final class UserActions implements IamActionFamily {
    private static final int MAX_NAME = 64;

    private final IdentityActionSupport identities;
    private final IdentityAttributeActions attributes;
    private final JdbcClient jdbc;
    private final InstantSource clock;

    UserActions(
            IdentityActionSupport identities,
            IdentityAttributeActions attributes,
            @Global JdbcClient jdbc,
            InstantSource clock) {
        this.identities = identities;
        this.attributes = attributes;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("CreateUser", this::create),
                entry("GetUser", (call, result) -> write(call, result, identities.userOrCaller(call))),
                entry("ListUsers", (call, result) -> identities.list(call, result, IdentityKind.USER, "Users")),
                entry("UpdateUser", this::update),
                entry("DeleteUser", this::delete),
                // Access keys are the only credentials. Terraform lists the other kinds before it deletes a user.
                entry("ListMFADevices", (call, result) -> listNone(call, result, "MFADevices")),
                entry(
                        "ListServiceSpecificCredentials",
                        (call, result) -> listNone(call, result, "ServiceSpecificCredentials")),
                entry("ListSigningCertificates", (call, result) -> listNone(call, result, "Certificates")),
                entry("ListSSHPublicKeys", (call, result) -> listNone(call, result, "SSHPublicKeys")),
                entry("ListVirtualMFADevices", (_, result) -> writeNone(result, "VirtualMFADevices")),
                entry("GetLoginProfile", this::failWithoutLoginProfile),
                entry("DeleteLoginProfile", this::failWithoutLoginProfile));
    }

    private void listNone(IamCall call, IamXmlWriter result, String element) {
        Identity _ = identities.userOrCaller(call);
        writeNone(result, element);
    }

    private static void writeNone(IamXmlWriter result, String element) {
        result.texts(element, List.of()).text("IsTruncated", false);
    }

    private void failWithoutLoginProfile(IamCall call, IamXmlWriter result) {
        Identity user = identities.userOrCaller(call);
        throw new IamFailure(
                IamErrorCode.NO_SUCH_ENTITY, "Login Profile for User " + user.name() + " cannot be found.");
    }

    private void create(IamCall call, IamXmlWriter result) {
        Identity user = Identity.user(
                call.account(),
                call.path("Path"),
                call.name("UserName", MAX_NAME),
                clock.instant(),
                new Identity.User(false, AdminRole.NONE, null));
        identities.insert(call, user, IamQuota.USERS);
        attributes.addAll(call, user);
        write(call, result, user);
    }

    private void write(IamCall call, IamXmlWriter result, Identity user) {
        result.element("User", element -> {
            IdentityActionSupport.write(call, element, user);
            attributes.write(element, user);
        });
    }

    private void update(IamCall call, IamXmlWriter result) {
        Identity user = identities.get(call, IdentityKind.USER);
        identities.requireControl(call, user);
        identities.rename(call, user, "NewUserName");
    }

    /** Also removes the user from its groups. AWS requires that clients do this first. */
    private void delete(IamCall call, IamXmlWriter result) {
        Identity user = identities.get(call, IdentityKind.USER);
        identities.requireControl(call, user);
        boolean hasKeys = jdbc.sql("select exists (select from access_key where user_id = ?)")
                .param(user.identityId())
                .query(Boolean.class)
                .single();
        if (hasKeys) {
            throw new IamFailure(IamErrorCode.DELETE_CONFLICT, "Cannot delete entity, must delete access keys first.");
        }
        identities.delete(user);
    }
}
