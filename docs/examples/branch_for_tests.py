"""Gives a test a branch of a bucket. The test sees the real data, but cannot change the original."""

import json
import os
import uuid
from contextlib import contextmanager
from urllib.request import Request, urlopen

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest

BUCKET = "example-shop"
ENDPOINT = os.environ["ANVIL_S3_ENDPOINT"]
session = boto3.Session()
s3 = session.client("s3", endpoint_url=ENDPOINT)


def history(bucket, method, **fields):
    """The history API is not part of S3, but its requests are signed in the same way."""
    url = f"{ENDPOINT}/{bucket}?anvil-history={method}"
    request = AWSRequest("POST", url, {"Content-Type": "application/json"}, json.dumps(fields).encode())
    S3SigV4Auth(session.get_credentials(), "s3", s3.meta.region_name).add_auth(request)
    with urlopen(Request(url, request.data, dict(request.headers))) as response:
        return json.load(response)


@contextmanager
def branch_of(bucket):
    """Yields the name of a new branch, and a client that can reach only this branch."""
    name = f"test-{uuid.uuid4()}"
    # The expiry removes the branch even if this program is killed.
    key = history(bucket, "CreateBranch", branch=name, expiresAfter="3600s", credentials=True)["credentials"]
    try:
        yield name, session.client(
            "s3",
            endpoint_url=ENDPOINT,
            aws_access_key_id=key["accessKeyId"],
            aws_secret_access_key=key["secretAccessKey"],
            aws_session_token=key["sessionToken"],
        )
    finally:
        history(name, "DeleteBranch")


def price(client, bucket):
    return int(client.get_object(Bucket=bucket, Key="price")["Body"].read())


s3.create_bucket(Bucket=BUCKET)
s3.put_object(Bucket=BUCKET, Key="price", Body="100")

with branch_of(BUCKET) as (branch, client):
    client.put_object(Bucket=branch, Key="price", Body=str(price(client, branch) // 2))
    print("in the branch:", price(client, branch))

print("in the original:", price(s3, BUCKET))
