-- A restore, an undeletion or a merge can be cancelled while it is prepared.

alter table bucket_change
    drop constraint bucket_change_state_check,
    add constraint bucket_change_state_check
        check (state in ('PREPARING', 'APPLYING', 'DONE', 'CONFLICT', 'CANCELLED'));
