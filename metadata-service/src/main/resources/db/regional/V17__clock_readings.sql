-- The history refuses the times for which a wrong clock has made it unreliable. R__clock.sql explains how.

create table clock_reading (at timestamptz primary key);

alter table bucket add column unreliable_times tstzmultirange not null default '{}';
