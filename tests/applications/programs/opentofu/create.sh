# Creates the resources of the working folder, and two large objects. The next plan must be empty.
random_file large 20
cat > large.tf <<'END'
resource "aws_s3_object" "large" {
  bucket = aws_s3_object.settings.bucket
  key    = "large"
  source = "large"
}

resource "aws_s3_object_copy" "large" {
  bucket = aws_s3_object.large.bucket
  key    = "copy"
  source = "${aws_s3_object.large.bucket}/${aws_s3_object.large.key}"
}

data "aws_s3_objects" "all" {
  bucket     = aws_s3_object_copy.large.bucket
  depends_on = [aws_s3_object_copy.large]
}

output "keys" { value = join(" ", data.aws_s3_objects.all.keys) }
END
export TF_INPUT=0 TF_CLI_ARGS=-no-color
s3 PUT /tofu-state
tofu init -plugin-dir "$PACKAGES/conda/plugins"

tofu apply -auto-approve
tofu plan -detailed-exitcode
expect_equal 'copy large settings.json' "$(tofu output -raw keys)"
s3 GET /shop-files/copy --user "$(tofu output -raw access_key)" | cmp - large
