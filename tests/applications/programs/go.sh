cp "$PACKAGES"/go.{mod,sum} .
cat > check.go <<'END'
package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"io"
	"log"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/feature/s3/transfermanager"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return value
}

func main() {
	ctx, bucket := context.Background(), aws.String("golang")
	client := must(newClient(ctx))
	transfers := transfermanager.New(client)
	large := make([]byte, 20<<20)
	rand.Read(large)

	must(client.CreateBucket(ctx, &s3.CreateBucketInput{Bucket: bucket}))
	must(client.PutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: aws.String("a b/ü+.txt"), Body: strings.NewReader("small")}))
	must(transfers.UploadObject(ctx, &transfermanager.UploadObjectInput{Bucket: bucket, Key: aws.String("large"), Body: bytes.NewReader(large)}))
	must(client.CopyObject(ctx, &s3.CopyObjectInput{Bucket: bucket, Key: aws.String("large-copy"), CopySource: aws.String("golang/large")}))

	var keys []string
	var objects []types.ObjectIdentifier
	for pages := s3.NewListObjectsV2Paginator(client, &s3.ListObjectsV2Input{Bucket: bucket, MaxKeys: aws.Int32(2)}); pages.HasMorePages(); {
		for _, object := range must(pages.NextPage(ctx)).Contents {
			keys = append(keys, *object.Key)
			objects = append(objects, types.ObjectIdentifier{Key: object.Key})
		}
	}
	if !slices.Equal(keys, []string{"a b/ü+.txt", "large", "large-copy"}) {
		log.Panic(keys)
	}

	for key, content := range map[string][]byte{"a b/ü+.txt": []byte("small"), "large": large, "large-copy": large} {
		object := must(transfers.GetObject(ctx, &transfermanager.GetObjectInput{Bucket: bucket, Key: &key}))
		if !bytes.Equal(must(io.ReadAll(object.Body)), content) {
			log.Panic("other content in ", key)
		}
	}

	must(client.DeleteObjects(ctx, &s3.DeleteObjectsInput{Bucket: bucket, Delete: &types.Delete{Objects: objects}}))
	must(client.DeleteBucket(ctx, &s3.DeleteBucketInput{Bucket: bucket}))
}
END
go run check.go client.go

# With HTTPS the SDK sends its checksums after the content.
use_https client.go
sed -i s/us-east-1/auto/ client.go
AWS_CA_BUNDLE=$CA_FILE go run check.go client.go
