random_file large 20
cat > check.py <<'END'
import filecmp, os, ssl, urllib.request
from client import s3

bucket = "boto3"
s3.create_bucket(Bucket=bucket)
assert bucket in [each["Name"] for each in s3.list_buckets()["Buckets"]]
s3.put_object(Bucket=bucket, Key="a b/ü+.txt", Body=b"small", Metadata={"colour": "red"})
s3.upload_file("large", bucket, "large")
s3.copy_object(Bucket=bucket, Key="small-copy", CopySource={"Bucket": bucket, "Key": "a b/ü+.txt"})
s3.copy({"Bucket": bucket, "Key": "large"}, bucket, "large-copy")

pages = s3.get_paginator("list_objects_v2").paginate(Bucket=bucket, PaginationConfig={"PageSize": 3})
keys = [each["Key"] for page in pages for each in page["Contents"]]
assert keys == ["a b/ü+.txt", "large", "large-copy", "small-copy"], keys

small = s3.get_object(Bucket=bucket, Key="small-copy")
assert (small["Body"].read(), small["Metadata"]) == (b"small", {"colour": "red"})
s3.download_file(bucket, "large-copy", "downloaded")
assert filecmp.cmp("large", "downloaded", shallow=False)
url = s3.generate_presigned_url("get_object", {"Bucket": bucket, "Key": "a b/ü+.txt"})
assert urllib.request.urlopen(url, context=ssl.create_default_context(cafile=os.environ["CA_FILE"])).read() == b"small"

assert "Errors" not in s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": key} for key in keys]})
s3.delete_bucket(Bucket=bucket)
END
python -B check.py

# With HTTPS the SDK sends its checksums after the content. Programs that were written for other stores name other regions.
use_https client.py
sed -i s/us-east-1/auto/ client.py
AWS_CA_BUNDLE=$CA_FILE python -B check.py

examples=$PROGRAMS/../../../docs/examples
printed=$(for example in "$examples"/*.py; do python "$example"; done)
expect_equal "in the branch: 50
in the original: 100
visits: 12
PUT draft.txt
PUT report.txt
DELETE draft.txt
index: {'report.txt': 10}" "$printed"
