ln -s "$PACKAGES/node_modules" .
random_file large 20
cat > check.mjs <<'END'
import assert from "node:assert/strict";
import fs from "node:fs";
import * as sdk from "@aws-sdk/client-s3";
import { Upload } from "@aws-sdk/lib-storage";
import { getSignedUrl } from "@aws-sdk/s3-request-presigner";
import { s3 } from "./client.mjs";

const Bucket = "javascript";
await s3.send(new sdk.CreateBucketCommand({ Bucket }));
await s3.send(new sdk.PutObjectCommand({ Bucket, Key: "a b/ü+.txt", Body: "small" }));
await s3.send(new sdk.PutObjectCommand({ Bucket, Key: "stream", Body: fs.createReadStream("large") }));
await new Upload({ client: s3, params: { Bucket, Key: "large", Body: fs.createReadStream("large") } }).done();
await s3.send(new sdk.CopyObjectCommand({ Bucket, Key: "large-copy", CopySource: `${Bucket}/large` }));

const keys = [];
for await (const page of sdk.paginateListObjectsV2({ client: s3, pageSize: 3 }, { Bucket })) {
  keys.push(...page.Contents.map((object) => object.Key));
}
assert.deepEqual(keys, ["a b/ü+.txt", "large", "large-copy", "stream"]);

for (const Key of ["large", "large-copy", "stream"]) {
  const object = await s3.send(new sdk.GetObjectCommand({ Bucket, Key }));
  assert(fs.readFileSync("large").equals(await object.Body.transformToByteArray()), Key);
}
const url = await getSignedUrl(s3, new sdk.GetObjectCommand({ Bucket, Key: "a b/ü+.txt" }));
assert.equal(await (await fetch(url)).text(), "small");
const uploadUrl = await getSignedUrl(s3, new sdk.PutObjectCommand({ Bucket, Key: "stream" }));
const upload = await fetch(uploadUrl, { method: "PUT", body: "from a browser" });
assert.equal(upload.status, 200, await upload.text());

await s3.send(new sdk.DeleteObjectsCommand({ Bucket, Delete: { Objects: keys.map((Key) => ({ Key })) } }));
await s3.send(new sdk.DeleteBucketCommand({ Bucket }));
END
node check.mjs

# With another region the SDK also sends it as the location of a new bucket.
use_https client.mjs
sed -i s/us-east-1/auto/ client.mjs
NODE_EXTRA_CA_CERTS=$CA_FILE node check.mjs
