random_file large 20
cat > check.py <<'END'
import filecmp
import io

from minio.commonconfig import CopySource
from minio.deleteobjects import DeleteObject
from minio.error import S3Error

from client import client
from limited import limited

bucket = "uploads"
client.make_bucket(bucket_name=bucket, location="eu-central-1")
limited.put_object(bucket_name=bucket, object_name="inbox/a b/ü+.txt", data=io.BytesIO(b"small"), length=5)
limited.fput_object(bucket_name=bucket, object_name="inbox/large", file_path="large")
limited.copy_object(
    bucket_name=bucket, object_name="inbox/copy", source=CopySource(bucket_name=bucket, object_name="inbox/large"))
try:
    limited.put_object(bucket_name=bucket, object_name="outside", data=io.BytesIO(b"small"), length=5)
    raise AssertionError("The session policy does not limit the session")
except S3Error as error:
    assert error.code == "AccessDenied", error

keys = [each.object_name for each in client.list_objects(bucket_name=bucket, recursive=True)]
assert keys == ["inbox/a b/ü+.txt", "inbox/copy", "inbox/large"], keys
assert limited.get_object(bucket_name=bucket, object_name="inbox/a b/ü+.txt").read() == b"small"
limited.fget_object(bucket_name=bucket, object_name="inbox/copy", file_path="downloaded")
assert filecmp.cmp("large", "downloaded", shallow=False)

assert not list(client.remove_objects(bucket_name=bucket, delete_object_list=[DeleteObject(key) for key in keys]))
client.remove_bucket(bucket_name=bucket)
END

# It imports client.py and limited.py of the page.
python -B check.py
