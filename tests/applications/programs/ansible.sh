# The deprecations concern the defaults of iam_role, and do not depend on the server.
export ANSIBLE_DEPRECATION_WARNINGS=false
play() {
  ansible-playbook -i localhost, -c local "$1" 2>&1 | tee output
  if grep WARNING output; then fail "$1 has warnings"; fi
}

random_file report.pdf 20
play playbook.yml
grep 'changed=5 ' output
play playbook.yml
grep 'changed=0 ' output

sed '/^  tasks:/q' playbook.yml > remove.yml
cat >> remove.yml <<'END'
    - amazon.aws.s3_object: { bucket: reports, object: small, content: text, mode: put }
    - amazon.aws.s3_object:
        { bucket: reports, object: copy, mode: copy, copy_src: { bucket: reports, object: 2026/report.pdf } }
    - amazon.aws.s3_object: { bucket: reports, object: copy, dest: downloaded, mode: get }
    - amazon.aws.s3_object_info: { bucket_name: reports }
      register: listing
      failed_when: listing.s3_keys != ['2026/report.pdf', 'copy', 'small']
    - amazon.aws.iam_role: { name: report-writer, state: absent, delete_instance_profile: true }
    - amazon.aws.iam_user: { name: accountant, state: absent }
    - amazon.aws.s3_bucket: { name: reports, state: absent, force: true }
END
play remove.yml
grep 'changed=6 ' output
cmp report.pdf downloaded
[[ $(s3 GET /) != *'<Name>reports<'* ]] || fail 'The bucket was not deleted'
