# conda-forge's build of the extension has no signature of DuckDB's makers, and is not loaded automatically.
sql() {
  duckdb -unsigned -cmd 'LOAD httpfs' -bail -csv -noheader "$@"
}
s3 PUT /duckdb
sql < secret.sql
expect_equal 333 "$(sql < query.sql)"

# Parts of 5 MiB instead of 80 MB.
rows='SELECT range AS id, sha256(range::text) AS text FROM range(300000)'
sql -c "SET s3_uploader_max_filesize = '50GB'; COPY ($rows) TO 's3://duckdb/a b ü+.csv'"
sql -c "COPY (FROM 's3://duckdb/a b ü+.csv') TO 's3://duckdb/copy.parquet'"
digest='SELECT count(*), sum(hash(id, text)) FROM'
expect_equal "$(sql -c "$digest ($rows)")" "$(sql -c "$digest 's3://duckdb/copy.parquet'")"

# Deletes the three partitions.
sql -c "COPY (SELECT 1 AS id, 7 AS shop) TO 's3://duckdb/orders' (FORMAT parquet, PARTITION_BY shop, OVERWRITE)"
expect_equal 1 "$(sql -c "SELECT count(*) FROM glob('s3://duckdb/orders/**')")"
