start_registry() {
  REGISTRY_HTTP_ADDR=127.0.0.1:0 docker-registry serve config.yml > registry.log 2>&1 &
  pid=$!
  trap 'kill $pid; tail -n 20 registry.log' EXIT
  until address=$(grep -so 'listening on 127.0.0.1:[0-9]*' registry.log); do
    kill -0 $pid
    sleep 0.1
  done
  registry=docker://${address#listening on }
}

stop_registry() {
  trap - EXIT
  kill $pid
  wait $pid || expect_equal 143 $?
  rm registry.log
}

copy() {
  skopeo --insecure-policy copy --src-tls-verify=false --dest-tls-verify=false "$@"
}

# blob FILE: prints the key at which the registry stores this layer.
blob() {
  sha256sum "$1" | sed -E 's#^((..)[0-9a-f]*) .*#docker/registry/v2/blobs/sha256/\2/\1/data#'
}

# The registry copies layers of more than 32 MiB in parts.
random_file large 40
echo small > small
echo removed > removed
for file in large small removed; do tar -c $file | gzip -1 > $file.tar.gz; done

s3 PUT /registry
start_registry
copy tarball:large.tar.gz:small.tar.gz "$registry/shop:1"
copy tarball:removed.tar.gz:small.tar.gz "$registry/shop:2"
expect_equal '"Tags":["1","2"]' "$(skopeo list-tags --tls-verify=false "$registry/shop" | tr -d ' \n' | grep -o '"Tags":[^]]*]')"
skopeo delete --tls-verify=false "$registry/shop:2"
stop_registry

expect_equal 1 "$(keys registry | grep -cxF "$(blob removed.tar.gz)")"
bash -e collect-garbage.sh
expect_equal 0 "$(keys registry | grep -cxF "$(blob removed.tar.gz)")"

start_registry
copy "$registry/shop:1" dir:pulled
for file in large small; do cmp $file.tar.gz "pulled/$(sha256sum $file.tar.gz | cut -d' ' -f1)"; done
stop_registry
