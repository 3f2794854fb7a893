# PyIceberg finds .pyiceberg.yaml in the home folder.
s3 PUT /iceberg
cat orders.py - > check.py <<'END'

import os

large = pyarrow.table({"item": [os.urandom(1024).hex() for _ in range(25_000)], "price": range(100, 25_100)})
first = orders.current_snapshot().snapshot_id
orders.append(large)
orders.delete("item == 'apple'")

orders = catalog.load_table("shop.orders")
assert orders.scan(row_filter="price >= 100").to_arrow().sort_by("price").to_pydict() == large.to_pydict()
assert orders.scan(row_filter="price < 100").to_arrow()["item"].to_pylist() == ["pear"]
assert orders.scan(snapshot_id=first).to_arrow().to_pydict() == rows.to_pydict()
catalog.purge_table("shop.orders")
END
python check.py
# PyArrow leaves an empty object for each folder whose files it deletes.
keys iceberg > left
expect_equal '' "$(sed '/\/$/d' left)"
