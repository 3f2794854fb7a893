# All resources of the page, among them the slow ones, and S3 Control.
test -e settings.tf -a -e roles.tf
mv subdomains/provider.tf .
# Not every machine resolves ACCOUNT.localhost. As a proxy, the gateway gets those requests without a look-up.
export HTTP_PROXY=$ANVIL_S3_ENDPOINT
. "$PROGRAMS/opentofu/create.sh"

export TF_VAR_stage=live
tofu apply -auto-approve
tofu plan -detailed-exitcode
expect_equal '{"stage":"live"}' "$(s3 GET /shop-files/settings.json)"
expect_equal 'live team' "$(s3 GET '/shop-files?tagging=' | grep -oP '(?<=<Key>)\w+' | sort | xargs)"

s3 PUT /tofu-state/shop.tfstate.tflock --data '{"ID": "another run"}'
if tofu plan 2> locked; then fail 'The lock of another run was ignored'; fi
grep 'another run' locked
s3 DELETE /tofu-state/shop.tfstate.tflock

. "$PROGRAMS/opentofu/destroy.sh"
