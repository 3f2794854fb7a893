-- Policies in the short form, such as object:read|photos/*, are stored as inline policies. These columns contain the
-- input, by which the policy is listed and revoked. They are null for other policies, and after a document was replaced.
-- ShortPolicyMigration, the next migration, moves the rows of short_policy and drops that table.
alter table inline_policy
    add column short_action text collate "C",
    add column short_resource text collate "C";
