tofu destroy -auto-approve
[[ $(s3 GET /) != *'<Name>shop-'* ]] || fail 'A bucket was not destroyed'
expect_equal shop.tfstate "$(keys tofu-state)"
s3 DELETE /tofu-state/shop.tfstate
s3 DELETE /tofu-state
