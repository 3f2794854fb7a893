s3 PUT /polars
cat frames.py - > check.py <<'END'

import os

large = polars.DataFrame({"item": [os.urandom(1024).hex() for _ in range(80_000)], "price": range(100, 80_100)})
large.lazy().sink_parquet("s3://polars/prices/tuesday.parquet", compression="uncompressed", storage_options=storage)
both = polars.scan_parquet("s3://polars/prices/*.parquet", storage_options=storage)
assert both.collect().equals(polars.concat([prices, large]))
END
python check.py
