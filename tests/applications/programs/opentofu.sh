# main.tf with provider.tf and backend.tf. The other files have resources for which the provider waits.
rm -r sites settings.tf roles.tf
. "$PROGRAMS/opentofu/create.sh"
. "$PROGRAMS/opentofu/destroy.sh"
