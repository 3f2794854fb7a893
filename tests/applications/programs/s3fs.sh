# attributes FOLDER: prints modes and sizes. s3fs 1.90 loses the times that tar sets, with any store.
attributes() {
  find "$1" -type f -printf '%P %m %s\n' | sort
}

mkdir -p 'source/a b'
echo small > 'source/a b/ü+.txt'
touch source/empty
ln -s 'a b/ü+.txt' source/link
random_file source/large 30
chmod 640 source/large
touch -d '2020-02-02 02:02:02' source/large 'source/a b/ü+.txt'

# s3fs must find its keys in .passwd-s3fs.
export -n AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
s3 PUT /files
bash -e mount.sh
trap 'fusermount -uz files' EXIT

mkdir files/extracted
tar -C source -c . | tar -C files/extracted -x
mv files/extracted files/renamed
cp -p source/large files/copied
cp -p 'source/a b/ü+.txt' moved
mv moved files/

# A change in the middle copies the other parts within the store.
cp source/large changed
for file in changed files/copied; do echo change | dd of=$file bs=1M seek=15 conv=notrunc; done

# After a new mount nothing comes from a cache.
fusermount -u files
bash -e mount.sh
diff -r --no-dereference source files/renamed
expect_equal "$(attributes source)" "$(attributes files/renamed)"
expect_equal "$(stat -c '%a %Y' 'source/a b/ü+.txt')" "$(stat -c '%a %Y' files/moved)"
expect_equal 640 "$(stat -c %a files/copied)"
cmp changed files/copied
s3 GET /files/renamed/large | cmp source/large

rm -r files/*
expect_empty files
