name: Nightly
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  nightly:
    name: ${{ matrix.part }} on Node.js ${{ matrix.node }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: [models, engines, catalogue, changes, mutants, async, network, servers, commands]
        node: [latest]
        # These parts rely on private parts of each version.
        include:
          - { part: async, node: 22 }
          - { part: async, node: 24 }
          - { part: network, node: 22 }
          - { part: network, node: 24 }
          - { part: servers, node: 22 }
          - { part: servers, node: 24 }
    steps:
      - uses: actions/checkout@v6
        # One test takes the catalogue of the last release from the history.
        with: { fetch-depth: 0 }
      - uses: actions/setup-node@v6
        with: { node-version: '${{ matrix.node }}', cache: npm }
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run nightly ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with:
          name: test-times-${{ matrix.part }}-${{ matrix.node }}
          path: node_modules/.cache/test-times.tsv
          include-hidden-files: true
