s3 PUT /clickhouse
s3 PUT /clickhouse-backups
cat > check.py <<'END'
import os, pathlib
from chdb.session import Session

def query(sql):
    return str(session.query(sql, "CSV")).strip()

def run(file):
    return [query(statement) for statement in pathlib.Path(file).read_text().split(";")[:-1]][-1]

def s3(key):
    arguments = [f"{os.environ['ANVIL_S3_ENDPOINT']}/clickhouse/{key}",
                 os.environ["AWS_ACCESS_KEY_ID"], os.environ["AWS_SECRET_ACCESS_KEY"]]
    return "s3(" + ", ".join(f"'{each}'" for each in arguments) + ")"

session = Session("database")
query("CREATE DATABASE shop")
query("USE shop")
assert run("files.sql") == "499500"

# ClickHouse uploads in parts from 32 MiB on.
run("table.sql")
for first in (0, 20_000):
    query(f"INSERT INTO events SELECT number, randomString(1024) FROM numbers({first}, 20000)")
digest = "SELECT count(), sum(cityHash64(id, payload)) FROM "
expected = query(digest + "events")
assert expected.startswith("40000,"), expected
query("OPTIMIZE TABLE events FINAL")
assert query(digest + "events") == expected

query(f"INSERT INTO FUNCTION {s3('files/large.native')} SELECT * FROM events")
assert query(digest + s3("files/large.native")) == expected

run("backup.sql")
assert query(digest + "restored") == expected

query("DROP TABLE restored SYNC")
query("DROP TABLE events SYNC")
session.close()
END
python check.py
expect_equal $'files/large.native\nfiles/numbers.parquet' "$(keys clickhouse)"
