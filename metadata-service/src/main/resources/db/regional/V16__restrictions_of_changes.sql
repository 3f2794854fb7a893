-- Restores, undeletions and merges obey the settings of the bucket that they change.

alter table bucket_change
    -- Named as in the message ChangeOptions.
    add column restrictions text[] not null default '{}',
    -- The RefusalReason that belongs to `refusal`, if that is set.
    add column refusal_reason text not null default 'QUOTA_EXCEEDED';
