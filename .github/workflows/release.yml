# Publishes a release when a tag such as v1.2.3 is pushed: see docs/releases.md.
name: Release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]
permissions:
  contents: read
env:
  VERSION: ${{ github.ref_name }}
  ANVIL_RELEASES: ${{ github.server_url }}/${{ github.repository }}/releases
jobs:
  checks:
    uses: ./.github/workflows/tests.yml
    with:
      name: checks
      command: .ci/run

  # A rolling upgrade from the last release under load.
  upgrade:
    uses: ./.github/workflows/tests.yml
    with:
      name: upgrades
      install: long
      command: ./anvil test --long upgrades

  packages:
    needs: [checks, upgrade]
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Tools
        # The folders are those into which the scripts put GCC and Maven.
        run: |
          sudo apt-get update && sudo apt-get install -y debian-archive-keyring debootstrap gcc libisal-dev rpm
          .ci/install compiler
          printf '%s\n' ~/.cache/anvil/tools/{bin,maven/bin} >> "$GITHUB_PATH"
      - name: Packages and images
        run: ANVIL_IMAGES=ghcr.io/${GITHUB_REPOSITORY,,} ./anvil package "${VERSION#v}"
      - name: Install and start each package
        # Maven is called directly, so that the files that are published are not built again.
        run: |
          sudo --preserve-env=JAVA_HOME env "PATH=$PATH" mvn -B -ntp -pl tests/deploy -am -Danvil.levels=packages -Danvil.quick-build \
            -Dspotless.check.skip -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dit.test=PackagesIT \
            -Dfailsafe.failIfNoSpecifiedTests=false verify
          grep -q "<testcase" tests/deploy/target/failsafe-reports/TEST-*PackagesIT.xml
      - name: Remove the unpacked folder, whose name has dots too
        run: sudo rm -r target/release/*/
      - uses: actions/upload-artifact@v4
        with:
          name: release-${{ runner.arch }}
          path: target/release/*.*
      - name: Publish the images for this platform
        env:
          TOKEN: ${{ secrets.GITHUB_TOKEN }}
        run: |
          buildah login -u "$GITHUB_ACTOR" --password-stdin ghcr.io <<< "$TOKEN"
          for image in anvil anvil/{gateway,metadata,storage-node,membership,gc-worker,console}-service; do
            buildah push "localhost/$image:${VERSION#v}" "docker://ghcr.io/${GITHUB_REPOSITORY,,}${image#anvil}:${VERSION#v}-$(uname -m)"
          done

  images:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      packages: write
      id-token: write
    steps:
      - uses: sigstore/cosign-installer@v3
      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - if: vars.DOCKERHUB_USER != ''
        uses: docker/login-action@v3
        with:
          username: ${{ vars.DOCKERHUB_USER }}
          password: ${{ secrets.DOCKERHUB_TOKEN }}
      - name: One tag for both platforms, and a signature
        env:
          DOCKERHUB_USER: ${{ vars.DOCKERHUB_USER }}
        run: |
          prefix=ghcr.io/${GITHUB_REPOSITORY,,}
          version=${VERSION#v}
          for service in "" /{gateway,metadata,storage-node,membership,gc-worker,console}-service; do
            # Docker Hub has no nested names.
            for image in "$prefix$service" ${DOCKERHUB_USER:+"docker.io/$DOCKERHUB_USER/anvil${service/\//-}"}; do
              docker buildx imagetools create -t "$image:$version" -t "$image:latest" "$prefix$service:$version"-{x86_64,aarch64}
              cosign sign --yes "$image@$(docker buildx imagetools inspect "$image:$version" --format '{{.Manifest.Digest}}')"
            done
          done

  publish:
    needs: [packages, images]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          pattern: release-*
          path: release
          merge-multiple: true
      - name: Checksums of both platforms
        run: cd release && rm -f SHA256SUMS && sha256sum -- * > SHA256SUMS
      - uses: sigstore/cosign-installer@v3
      - name: Signature
        run: cosign sign-blob --yes --bundle release/SHA256SUMS.sigstore.json release/SHA256SUMS
      - uses: actions/attest-build-provenance@v2
        with:
          subject-path: release/*
      - name: Chart
        env:
          TOKEN: ${{ secrets.GITHUB_TOKEN }}
        run: |
          helm registry login -u "$GITHUB_ACTOR" --password-stdin ghcr.io <<< "$TOKEN"
          helm push release/anvil-chart-*.tgz "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
      - name: Release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          deploy/release/notes "$GITHUB_REPOSITORY" "${VERSION#v}" > notes.md
          gh release create "$VERSION" release/* --title "Anvil ${VERSION#v}" --notes-file notes.md --verify-tag

  maven-central:
    needs: publish
    if: vars.MAVEN_CENTRAL_USER != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          server-id: central
          server-username: MAVEN_CENTRAL_USER
          server-password: MAVEN_CENTRAL_TOKEN
      - name: anvil-testcontainers, and the Java client with its libraries
        env:
          MAVEN_CENTRAL_USER: ${{ vars.MAVEN_CENTRAL_USER }}
          MAVEN_CENTRAL_TOKEN: ${{ secrets.MAVEN_CENTRAL_TOKEN }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
        run: |
          mvn -B -ntp versions:set -DnewVersion="${VERSION#v}"
          mvn -B -ntp -pl 'libs/testcontainers,libs/client,!.' -am -Danvil.repository="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" -DskipTests deploy
