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
  ci:
    name: ${{ matrix.part }} on Node.js ${{ matrix.node }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [quick, specs, long-1, long-2, long-3, long-4]
        node: [lts/*]
        # The oldest version that package.json allows, and the newest release.
        include:
          - { part: specs, node: 20.15.0 }
          - { part: quick, node: latest }
          - { part: specs, node: latest }
          # Async code relies on private parts of each version.
          - { part: async, node: 22 }
          - { part: async, node: 24 }
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: '${{ matrix.node }}', cache: npm }
      - run: .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() && matrix.part != 'specs' }}
        with:
          name: test-times-${{ matrix.part }}-${{ strategy.job-index }}
          path: node_modules/.cache/test-times
          include-hidden-files: true
  oldest:
    name: npm test on Node.js 20.15.0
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
      - run: npm test
      - run: npm run test:medium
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
      - run: npm run test:medium
