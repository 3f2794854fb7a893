-- The names of the numbers in the tables. The planner replaces each call by its value, so partial indexes remain
-- usable, and a misspelled name is an error. Flyway executes this file first.

-- bucket.versioning
create or replace function versioning_off() returns smallint immutable parallel safe return 0;
create or replace function versioning_enabled() returns smallint immutable parallel safe return 1;
create or replace function versioning_suspended() returns smallint immutable parallel safe return 2;

-- blob.state
create or replace function blob_live() returns smallint immutable parallel safe return 1;
create or replace function blob_dead() returns smallint immutable parallel safe return 2;
create or replace function blob_forgotten() returns smallint immutable parallel safe return 3;

-- For queries by id. This form hides the index blob_dead, which the planner would read whole after a mass deletion,
-- because its statistics still show it as empty.
create or replace function is_dead(p_state smallint) returns boolean immutable parallel safe
return p_state - blob_dead() = 0;

-- A drill sends no versions, events or alerts to the targets of its original.
create or replace function is_drill() returns boolean stable return (select drill from catalogue where only_row);

-- object_version.retention_mode
create or replace function retention_governance() returns smallint immutable parallel safe return 1;
create or replace function retention_compliance() returns smallint immutable parallel safe return 2;

-- object_version.ordinal is odd if the version had no older one when it was written, which saves searches.
create or replace function may_have_older(p_ordinal bigint) returns boolean immutable parallel safe
return p_ordinal % 2 = 0;

-- The kind of a row of a listing. A continuation is the last row of a truncated page.
create or replace function listed_entry() returns integer immutable parallel safe return 0;
create or replace function listed_prefix() returns integer immutable parallel safe return 1;
create or replace function listed_continuation() returns integer immutable parallel safe return 2;
