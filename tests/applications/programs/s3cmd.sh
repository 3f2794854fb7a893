mkdir files
echo small > 'files/a b ü+.txt'
random_file files/large 20

s3cmd --config .s3cfg mb s3://s3cmd
s3cmd sync files/ s3://s3cmd/files/
s3cmd cp --recursive s3://s3cmd/files/ s3://s3cmd/copies/
s3cmd info s3://s3cmd/copies/large
expect_equal 4 "$(s3cmd ls --recursive s3://s3cmd | wc -l)"
s3cmd sync s3://s3cmd/copies/ downloaded/
diff -r files downloaded

s3cmd del --recursive --force s3://s3cmd
expect_empty s3cmd
