s3 PUT /spark
cat job.py - > check.py <<'END'

import json

assert spark.read.parquet("s3a://spark/orders").where("shop = 1").count() == 333
Path = spark._jvm.org.apache.hadoop.fs.Path
files = Path("s3a://spark/").getFileSystem(spark._jsc.hadoopConfiguration())
assert json.loads(bytes(files.open(Path("s3a://spark/orders/_SUCCESS")).readAllBytes()))["committer"] == "magic"

def digest(rows):
    return rows.selectExpr("count(*)", "bit_xor(xxhash64(id, text))").first()

# One file of more than 64 MiB, which is the size of a part.
large = spark.range(600_000, numPartitions=1).selectExpr("id", "sha2(string(id), 512) AS text")
large.write.mode("overwrite").option("compression", "none").parquet("s3a://spark/orders")
assert files.rename(Path("s3a://spark/orders"), Path("s3a://spark/renamed"))
assert digest(spark.read.parquet("s3a://spark/renamed")) == digest(large)
assert files.delete(Path("s3a://spark/renamed"), True)
END
# These jars replace --packages, which would download them for each run.
jars=$(printf '%s:' "$PACKAGES"/jars/{spark-hadoop-cloud,hadoop-aws,bundle,analyticsaccelerator}*.jar)
SPARK_LOCAL_IP=127.0.0.1 spark-submit --properties-file conf/spark-defaults.conf --master 'local[2]' --conf spark.ui.enabled=false \
  --driver-java-options -XX:TieredStopAtLevel=1 --driver-class-path "$jars" check.py
expect_empty spark
