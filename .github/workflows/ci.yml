name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  gate:
    name: The gate on Node.js ${{ matrix.node }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      # Async code relies on private parts of each version. The nightly workflow has the newest release.
      matrix:
        node: [22, 24, lts/*]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: '${{ matrix.node }}', cache: npm }
      - run: .ci/run
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with:
          name: test-times-gate-${{ strategy.job-index }}
          path: node_modules/.cache/test-times.tsv
          include-hidden-files: true
  oldest:
    name: README commands on Node.js 20.15.0
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      # Before Node.js 20.19, npm skips the native binding that Vitest needs.
      - uses: actions/setup-node@v6
        with: { node-version: 20, cache: npm }
      - run: npm ci
      - uses: actions/setup-node@v6
        with: { node-version: 20.15.0 }
      - run: npm run check raft
      - run: npm test
      - run: npx vitest run --project slow
  other-systems:
    name: README commands on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: lts/*, cache: npm }
      - run: npm install
      - run: npm run check raft
      - run: npm test
      - run: npx vitest run --project slow
