-- Runs at the first start of each database. Anvil gets a user that cannot run programs or write files, and the password
-- passes from the superuser to that user. For a superuser's session, use `docker compose exec -u postgres NAME psql`.
\getenv password POSTGRES_PASSWORD
create user anvil createdb in role pg_monitor password :'password';
alter database :"DBNAME" owner to anvil;
alter user postgres password null;
