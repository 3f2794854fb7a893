"""Four threads increment one counter. Conditional writes ensure that no increment is lost."""

import os
from concurrent.futures import ThreadPoolExecutor

import boto3
from botocore.exceptions import ClientError

BUCKET = "example-counter"
s3 = boto3.client("s3", endpoint_url=os.environ["ANVIL_S3_ENDPOINT"])


def read():
    response = s3.get_object(Bucket=BUCKET, Key="visits")
    return int(response["Body"].read()), response["ETag"]


def increment():
    while True:
        value, etag = read()
        try:
            # Anvil refuses this write if another one has changed the object since it was read.
            s3.put_object(Bucket=BUCKET, Key="visits", Body=str(value + 1), IfMatch=etag)
            return
        except ClientError as error:
            if error.response["Error"]["Code"] != "PreconditionFailed":
                raise


s3.create_bucket(Bucket=BUCKET)
s3.put_object(Bucket=BUCKET, Key="visits", Body="0")

with ThreadPoolExecutor(max_workers=4) as pool:
    for task in [pool.submit(increment) for _ in range(12)]:
        task.result()

print("visits:", read()[0])
