# Runs one command of the tests in a container with Debian. The other workflows call it.
name: Tests
on:
  workflow_call:
    inputs:
      name:
        description: The name of the job and of the artifact with its logs
        type: string
        required: true
      command:
        type: string
        required: true
      install:
        description: The argument of .ci/install
        type: string
        default: ""
permissions:
  contents: read
jobs:
  tests:
    name: ${{ inputs.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ (inputs.name == 'failovers' || inputs.name == 'years') && 330 || 180 }}
    container:
      image: debian:12
      # The tests mount file systems, create network namespaces and run containers. They also wait for the end of processes
      # whose parent has ended, which needs an init process.
      options: --privileged --init --shm-size=2g
      volumes:
        # The overlay file system of the container supports neither another overlay nor all operations of a drive.
        - /var/lib/containers
        - /tmp
    env:
      LANG: C.UTF-8
    steps:
      - name: Tools for the checkout and for micromamba
        run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git
      - uses: actions/checkout@v4
        with:
          # The test of upgrades builds the last release.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/setup-go@v5
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Tools for the tests
        run: |
          git config --global --add safe.directory '*'
          .ci/install ${{ inputs.install }}
      - run: ${{ inputs.command }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ inputs.name }}
          path: |
            target/test-run/
            target/coverage/
