package dev.anvil.metadata.identity;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.v1.IdentityPolicies;
import dev.anvil.metadata.v1.PrincipalTag;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Looks up the policies that apply to users and roles. */
@GlobalComponent
public final class AuthorizationLookup {
    private final JdbcClient jdbc;

    AuthorizationLookup(@Global JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The policies, permissions boundary and tags that determine the permissions of a user or role. */
    public record Details(IdentityPolicies policies, List<PrincipalTag> tags) {}

    private enum RowKind {
        POLICY,
        BOUNDARY,
        TAG
    }

    private record Row(RowKind kind, String name, @Nullable String value) {}

    /** Reads all details with one query, since gateways look them up for requests that are waiting. */
    public Details find(UUID user) {
        List<Row> rows = jdbc.sql("""
                        with source (identity_id) as (
                            select :id::uuid union all select group_id from group_member where user_id = :id::uuid)
                        select 'POLICY' as kind, name, document as value from inline_policy join source using (identity_id)
                        union all
                        select 'POLICY', arn, document
                        from attached_policy join source using (identity_id) left join current_policy using (arn)
                        union all
                        select 'BOUNDARY', boundary, document
                        from identity left join current_policy on arn = boundary
                        where identity_id = :id::uuid and boundary is not null
                        union all
                        select 'TAG', key, value from identity_tag where identity_id = :id::uuid
                        order by kind, name""").param("id", user).query(Row.class).list();
        IdentityPolicies.Builder policies = IdentityPolicies.newBuilder();
        List<PrincipalTag> tags = new ArrayList<>();
        for (Row row : rows) {
            switch (row.kind()) {
                case POLICY -> policies.addPoliciesBuilder().setName(row.name()).setDocument(document(row));
                case BOUNDARY -> policies.setBoundary(document(row));
                case TAG ->
                    tags.add(PrincipalTag.newBuilder()
                            .setKey(row.name())
                            .setValue(String.valueOf(row.value()))
                            .build());
            }
        }
        return new Details(policies.build(), List.copyOf(tags));
    }

    /** Predefined policies are not in the database. A missing document must not remove a denial or a boundary. */
    private static String document(Row row) {
        if (row.value() != null) {
            return row.value();
        }
        return PredefinedPolicy.findByArn(row.name())
                .orElseThrow(() -> new IllegalStateException("the policy " + row.name() + " has no document"))
                .document();
    }
}
