"""Keeps an index of object sizes up to date by reading the change feed of a bucket."""

import json
import os
from urllib.parse import urlencode
from urllib.request import Request, urlopen

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest

BUCKET = "example-feed"
ENDPOINT = os.environ["ANVIL_S3_ENDPOINT"]
session = boto3.Session()
s3 = session.client("s3", endpoint_url=ENDPOINT)


def read_feed(**parameters):
    """The feed is not part of S3, but its requests are signed in the same way."""
    request = AWSRequest("GET", f"{ENDPOINT}/{BUCKET}?" + urlencode({"anvil-events": "", **parameters}))
    S3SigV4Auth(session.get_credentials(), "s3", s3.meta.region_name).add_auth(request)
    with urlopen(Request(request.url, headers=dict(request.headers))) as response:
        return json.load(response)


s3.create_bucket(Bucket=BUCKET)
# The first request switches the feed on, and returns a cursor that points to its end.
cursor = read_feed()["cursor"]

s3.put_object(Bucket=BUCKET, Key="draft.txt", Body="a draft")
s3.put_object(Bucket=BUCKET, Key="report.txt", Body="the report")
s3.delete_object(Bucket=BUCKET, Key="draft.txt")

# This loop ends when it has caught up. A service would keep reading with wait=50, and save the cursor with its index.
sizes = {}
more = True
while more:
    page = read_feed(cursor=cursor)
    for event in page["events"]:
        print(event["type"], event["key"])
        if "current" in event:
            sizes[event["key"]] = int(event["current"]["size"])
        else:
            sizes.pop(event["key"], None)
    cursor, more = page["cursor"], page["more"]

print("index:", sizes)
