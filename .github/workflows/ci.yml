name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    # A run takes up to an hour on two cores.
    timeout-minutes: 90
    # The tests install Debian packages and mount a FUSE file system, so they run as root in a Debian 12 container that may mount.
    # --init reaps the processes that tests kill, and browsers need more shared memory than the default.
    container:
      image: buildpack-deps:bookworm
      options: --init --shm-size 2g --device /dev/fuse --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      # The tests patch the standard library's clock, which Go refuses for a toolchain that it has downloaded itself.
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
          cache-dependency-path: '**/go.sum'
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          cache: npm
          cache-dependency-path: ui/package-lock.json
      - name: Let root use the runner's checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
