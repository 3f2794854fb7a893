# sites/targets.sh and sites/replication.tf. Buckets of the same instance stand in for the other sites.
anvil() { ANVIL_BUILD=false "$ANVIL" "$@"; }
await_keys() {
  for _ in {1..300}; do
    [ "$(keys "$1" | xargs)" != "$2" ] || return 0
    sleep 0.2
  done
  fail "$1 does not have exactly the keys $2"
}
cp provider.tf sites
cd sites || exit
sed -i "s#https://s3.site-\(.\).example.com/images#$ANVIL_S3_ENDPOINT/site-\1#" targets.sh
export REPLICATION_SECRET_KEY=$AWS_SECRET_ACCESS_KEY TF_INPUT=0 TF_CLI_ARGS=-no-color
. ./targets.sh

tofu init -plugin-dir "$PACKAGES/conda/plugins"
tofu apply -auto-approve
s3 PUT /vm-images/drafts/next --data next
s3 PUT /vm-images/releases/one --data one
# A replication of the operator is no difference for OpenTofu.
anvil admin replications create vm-images --to "$ANVIL_S3_ENDPOINT/site-d" --access-key "$AWS_ACCESS_KEY_ID" --prefix drafts/
tofu plan -detailed-exitcode
await_keys site-b 'drafts/next releases/one'
await_keys site-c releases/one
await_keys site-d drafts/next
s3 DELETE /vm-images/releases/one
await_keys site-b drafts/next
expect_equal releases/one "$(keys site-c)"

anvil admin replications delete vm-images --to "$ANVIL_S3_ENDPOINT/site-d"
tofu destroy -auto-approve
anvil admin replications targets delete images-b
anvil admin replications targets list | grep arn:aws:s3:::images-c
