-- Tasks of type REBALANCE are requested like those of DRAIN and SWEEP_DRIVE.
drop index task_requested;
create unique index task_requested on task (region, type, subject) where type in (6, 7, 8) and outbox_id is null;
