name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        shell: bash
        run: ./anvil test --long --list | jq -Rrn '"names=\([inputs])"' >> "$GITHUB_OUTPUT"

  long:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    uses: ./.github/workflows/tests.yml
    with:
      name: ${{ matrix.part }}
      install: long
      command: ./anvil test --long ${{ matrix.part }}

  coverage:
    uses: ./.github/workflows/tests.yml
    with:
      name: coverage
      command: ./anvil test --coverage

  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: The list of the libraries in a release
        run: |
          sudo apt-get update && sudo apt-get install -y gcc libisal-dev rpm
          .ci/install compiler
          ANVIL_PACKAGE_IMAGES=false ANVIL_PACKAGE_REWIND=false ./anvil package 0.0.0
      - uses: google/osv-scanner-action/osv-scanner-action@v2.5.0
        with:
          scan-args: --lockfile=target/release/anvil-0.0.0.cdx.json
