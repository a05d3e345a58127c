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
    name: .ci/run ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        part: [full, nightly]
    steps:
      - uses: actions/checkout@v6
        # One test takes the catalogue of the last release from the history.
        with: { fetch-depth: 0 }
      - uses: actions/setup-node@v6
        with: { node-version: lts/*, cache: npm }
      - run: .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with:
          name: test-times-${{ matrix.part }}
          path: node_modules/.cache/test-times
          include-hidden-files: true
