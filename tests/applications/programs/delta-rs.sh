s3 PUT /delta
cat delta.py - > check.py <<'END'

import os
from concurrent.futures import ThreadPoolExecutor

def table():
    return DeltaTable("s3://delta/orders", storage_options=storage)

# All writers start from the same version, so they compete for the next one.
def append(writer, price):
    write_deltalake(writer, pyarrow.table({"item": ["plum"], "price": [price]}), mode="append")

with ThreadPoolExecutor(4) as threads:
    list(threads.map(append, [table() for _ in range(4)], range(10, 14)))
assert table().version() == 4

large = pyarrow.table({"item": [os.urandom(1024).hex() for _ in range(12_000)], "price": range(100, 12_100)})
write_deltalake(table(), large, mode="append")
table().delete("item = 'apple'")
table().optimize.compact()
table().create_checkpoint()
assert table().vacuum(retention_hours=0, enforce_retention_duration=False, dry_run=False)

result = table().to_pyarrow_table().sort_by("price").to_pydict()
assert result["price"][:5] == [4, 10, 11, 12, 13], result["price"][:5]
assert result["item"][5:] == large["item"].to_pylist()
END
python check.py
expect_equal 1 "$(keys delta | grep -c '^orders/part-')"
