name: Release
on:
  push:
    tags: ['v[0-9]*']
permissions:
  contents: read
jobs:
  ci:
    uses: ./.github/workflows/ci.yml
  nightly:
    uses: ./.github/workflows/nightly.yml
  release:
    needs: [ci, nightly]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: lts/* }
      - run: npm ci
      - run: npm pack --pack-destination "$RUNNER_TEMP"
      - name: Install the packed file in an empty project, and run a first check
        run: |
          mkdir "$RUNNER_TEMP/project"
          cd "$RUNNER_TEMP/project"
          npm init --yes
          npm install ../holds-*.tgz
          version=$(npx holds --version)
          if [ "v$version" != "$GITHUB_REF_NAME" ]; then
            echo "The tag is $GITHUB_REF_NAME, but package.json has the version $version." >&2
            exit 1
          fi
          npx holds init
          npm install
          npx holds check lock-server --strict
      - run: gh release create "$GITHUB_REF_NAME" "$RUNNER_TEMP"/holds-*.tgz --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
