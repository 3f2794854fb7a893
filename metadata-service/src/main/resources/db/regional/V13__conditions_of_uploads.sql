-- The conditions with which an upload was created. They are checked when it is completed.
alter table upload
    add column if_match text,
    add column if_none_match text,
    add column if_unmodified_since timestamptz;
