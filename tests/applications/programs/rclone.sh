export RCLONE_CONFIG=$HOME/.config/rclone/rclone.conf RCLONE_S3_UPLOAD_CUTOFF=8M RCLONE_S3_COPY_CUTOFF=8M
mkdir files
echo small > 'files/a b ü+.txt'
random_file files/large 20

rclone sync files anvil:rclone/files
rclone copy anvil:rclone/files anvil:rclone/copies
rclone check --download files anvil:rclone/copies

# rclone changes the time of an object by copying it onto itself.
touch -d 2020-01-02 files/*
rclone sync files anvil:rclone/files
expect_equal "$(rclone lsf --format pst files)" "$(rclone lsf --format pst anvil:rclone/files)"

rclone delete anvil:rclone
expect_empty rclone
