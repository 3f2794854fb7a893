package dev.anvil.metadata.identity;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

    private enum RowKind {
        POLICY,
        BOUNDARY,
        TAG
    }

    private record Row(RowKind kind, String name, @Nullable String value) {}

    /** Reads all details with one query, since gateways look them up for requests that are waiting. */
    public AuthorizationDetails find(UUID user) {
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
        List<NamedPolicy> policies = new ArrayList<>();
        Map<String, String> tags = new TreeMap<>();
        String boundary = null;
        for (Row row : rows) {
            switch (row.kind()) {
                case POLICY -> policies.add(new NamedPolicy(row.name(), document(row)));
                case BOUNDARY -> boundary = document(row);
                case TAG -> tags.put(row.name(), String.valueOf(row.value()));
            }
        }
        return new AuthorizationDetails(policies, boundary, tags);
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
