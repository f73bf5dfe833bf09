# All checks, including those that take too long for a pull request.
name: nightly

on:
  schedule: [{ cron: '17 2 * * *' }]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        script: [run, extended]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '17', cache: maven }
      - uses: actions/setup-go@v5
        with: { go-version: stable, cache: false }
      - uses: mamba-org/setup-micromamba@v2
      - run: sudo -E env "PATH=$PATH" bash .ci/${{ matrix.script }}
