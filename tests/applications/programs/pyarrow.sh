s3 PUT /tables
cat prices.py - > check.py <<'END'

import os
import pyarrow.dataset

assert pyarrow.parquet.read_table("tables/prices.parquet", filesystem=s3) == prices

large = os.urandom(25 << 20)
s3.create_dir("tables/files/empty")
with s3.open_output_stream("tables/files/large") as stream:
    for start in range(0, len(large), 1 << 20):
        stream.write(large[start:start + (1 << 20)])
s3.copy_file("tables/files/large", "tables/files/copy")
s3.move("tables/files/copy", "tables/files/a b ü+")
names = sorted(each.base_name for each in s3.get_file_info(pyarrow.fs.FileSelector("tables/files")))
assert names == ["a b ü+", "empty", "large"], names
with s3.open_input_file("tables/files/a b ü+") as file:
    assert file.read_at(100, 12 << 20) == large[12 << 20:][:100]
    assert file.read() == large

for _ in range(2):
    pyarrow.dataset.write_dataset(prices, "tables/by-item", filesystem=s3, format="parquet", partitioning=["item"],
                                  partitioning_flavor="hive", existing_data_behavior="delete_matching")
assert pyarrow.dataset.dataset("tables/by-item", filesystem=s3, partitioning="hive").count_rows() == 2

s3.delete_file("tables/prices.parquet")
s3.delete_dir_contents("tables")

buckets = pyarrow.fs.S3FileSystem(endpoint_override=os.environ["ANVIL_S3_ENDPOINT"], region="eu-central-1",
                                  allow_bucket_creation=True, allow_bucket_deletion=True)
buckets.create_dir("pyarrow")
buckets.delete_dir("pyarrow")
END
python check.py
expect_empty tables

use_https check.py
SSL_CERT_FILE=$CA_FILE python check.py
expect_empty tables
