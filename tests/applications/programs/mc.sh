# refused TEXT COMMAND...: the command must fail, and print the text.
refused() {
  local output
  if output=$(timeout 60 "${@:2}" 2>&1); then fail "It succeeded: ${*:2}"; fi
  [[ $output = *"$1"* ]] || fail "Expected '$1' in: $output"
}

# field NAME: prints a text from the output of mc --json.
field() {
  sed -n 's/.*"'"$1"'": *"\([^"]*\)".*/\1/p'
}

# eventually COMMAND...: repeats the command until it succeeds.
eventually() {
  local end=$((SECONDS + 60))
  until "$@"; do
    ((SECONDS < end)) || fail "It did not succeed within a minute: $*"
    sleep 0.2
  done
}

has_two_watchers() {
  mc admin prometheus metrics myanvil | grep '^anvil_feed_watchers.* 2'
}

. alias.sh

# Objects
mkdir photos
random_file photos/large 70
echo small > 'photos/a b+ü.txt'
echo cover > cover.jpg
. objects.sh
mc mirror --preserve myanvil/albums/2026 myanvil/albums/copy
mc mirror myanvil/albums/copy downloaded
diff -r photos downloaded
expect_equal 5 "$(mc ls --recursive myanvil/albums | wc -l)"
[[ $(mc stat myanvil/albums) = *'Objects count: 5'* ]] || fail 'mc stat shows another number of objects'
expect_equal cover "$(curl --silent --fail "$(mc --json share download myanvil/albums/cover.jpg | field share | sed 's/\\u0026/\&/g')")"

# Tags and metadata, also of former versions, and only within the permissions of the caller
for filter in '--tags kind=cover' '--metadata author=mary' '--metadata content-type=image/jpeg'; do
  # shellcheck disable=SC2086
  expect_equal myanvil/albums/cover.jpg "$(mc find myanvil/albums $filter)"
done
expect_equal '' "$(mc find myanvil/albums --tags kind=other)"
mc version enable myanvil/albums
mc cp cover.jpg myanvil/albums/
expect_equal '' "$(mc find myanvil/albums --tags kind=cover)"
expect_equal 1 "$(mc find myanvil/albums --versions --tags kind=cover | wc -l)"
mc cp --attr author=mary --tags kind=cover cover.jpg myanvil/albums/

cat > no-tags.json <<'END'
{"Version": "2012-10-17", "Statement": [
  {"Effect": "Allow", "Action": ["s3:ListBucket", "s3:GetBucketLocation", "s3:GetObject"], "Resource": ["arn:aws:s3:::albums*"]}]}
END
. users.sh
. keys.sh
mc admin accesskey create mary --access-key mary-album-reader --secret-key reader-secret --policy no-tags.json
mc alias set reader "$ANVIL_S3_ENDPOINT" mary-album-reader reader-secret --api S3v4
expect_equal reader/albums/cover.jpg "$(mc find reader/albums --metadata author=mary)"
expect_equal '' "$(mc find reader/albums --tags kind=cover)"

# Access keys of a user
expect_equal mary "$(mc --json admin accesskey info mary mary-album-reader | field parentUser)"
[[ $(mc admin accesskey list mary) = *mary-album-reader* ]] || fail 'The new access key is not listed'
refused 'policy of their own' mc admin accesskey create reader
refused super-admin mc admin accesskey create mary john
mc admin accesskey remove mary mary-album-reader
[[ $(mc admin user svcacct list mary mary) != *mary-album-reader* ]] || fail 'The removed access key is listed'

# MinIO's policies for its administration
cat > admin.json <<'END'
{"Version": "2012-10-17", "Statement": [
  {"Effect": "Allow", "Action": ["admin:*"]},
  {"Effect": "Allow", "Action": ["kms:*"]},
  {"Effect": "Deny", "Action": ["admin:CreateServiceAccount"]}]}
END
mc admin policy create myanvil mc-admins admin.json
mc admin policy attach myanvil mc-admins --user mary
refused super-admin mc admin user list mary
refused 'denies admin:CreateServiceAccount' mc admin accesskey create mary

# Metrics
. metrics.sh
for version in v2 v3; do
  job=$(mc --json admin prometheus generate myanvil --api-version $version)
  url=$ANVIL_S3_ENDPOINT$(field metricsPath <<< "$job")
  curl --silent --fail --header "Authorization: Bearer $(field bearerToken <<< "$job")" --output scraped "$url"
  grep -q '^anvil_storage_drive_shards' scraped
  expect_equal 401 "$(curl --silent --output /dev/null --write-out '%{http_code}' "$url")"
  mc --json admin prometheus metrics myanvil --api-version $version > printed
  grep -q anvil_s3_requests_seconds printed
done
refused 403 mc admin prometheus metrics mary

# Watching
mc mb --with-versioning myanvil/arrivals
mc cp cover.jpg myanvil/arrivals/earlier
mkdir arrivals
trap 'jobs -p | xargs -r kill' EXIT
. watch.sh
eventually has_two_watchers
eventually cmp cover.jpg arrivals/earlier
name='new/a b+ü.txt'
echo first | mc pipe "myanvil/arrivals/$name"
eventually grep -q first "arrivals/$name"
echo the second | mc pipe "myanvil/arrivals/$name"
eventually grep -q 'the second' "arrivals/$name"
mc rm --version-id "$(mc --json stat "myanvil/arrivals/$name" | field versionID)" "myanvil/arrivals/$name"
eventually grep -q first "arrivals/$name"
mc tag set myanvil/arrivals/earlier kind=cover
mc rm "myanvil/arrivals/$name"
eventually test ! -e "arrivals/$name"
eventually grep -q "s3:ObjectRemoved:DeleteMarkerCreated .*/arrivals/$name" changes.log
grep -q 's3:ObjectCreated:PutTagging .*/arrivals/earlier' changes.log
eventually cmp cover.jpg arrivals/earlier
jobs -p | xargs kill
trap - EXIT
wait
mc rb --force myanvil/arrivals

# What is not supported says so.
[[ $(timeout 60 mc watch myanvil 2>&1) = *'not supported'* ]] || fail 'mc watch did not say that an alias is not supported'
refused '--event put,delete' mc event add myanvil/albums arn:minio:sqs::shop:webhook
refused 'Anvil does not support' mc admin trace myanvil
refused 'Anvil does not support' mc admin cluster bucket export myanvil
refused 'Anvil does not support' mc admin cluster iam export myanvil
refused 'anvil admin replications' mc replicate status myanvil/albums
refused 'not supported' mc rm --force --purge myanvil/albums/2026
refused 'anvil admin buckets update' mc quota set myanvil/albums --size 1GiB

mc admin user remove myanvil mary
mc admin policy remove myanvil mc-admins
mc rm --recursive --force --versions myanvil/albums
expect_empty albums
mc rb myanvil/albums
