# The keys must come from .aws/config.
unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
mkdir reports
echo small > 'reports/a b ü+.txt'
random_file reports/large 20

check() {
  . upload.sh
  expect_equal '' "$(aws s3 sync reports s3://documents/reports)"
  aws s3 cp --recursive s3://documents/reports s3://documents/copies
  aws s3 sync s3://documents/copies downloaded
  diff -r reports downloaded
  rm -r downloaded
  aws s3 rb --force s3://documents
}
check
aws sts get-caller-identity

use_https .aws/config
aws configure set ca_bundle "$CA_FILE"
aws configure set s3.preferred_transfer_client crt
check
