# What a pull request must pass. `.ci/run` is the gate; the other jobs add the smoke campaign and speed.
name: gate

on:
  pull_request:
  workflow_call:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: gate-${{ github.ref }}
  cancel-in-progress: true

jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.table.outputs.parts }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25' }
      - id: table
        run: |
          parts=$(bash .ci/run --parts)
          echo "parts=$parts" >> "$GITHUB_OUTPUT"

  run:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: actions/setup-go@v5
        with: { go-version: '1.27', cache: false }
      - run: |
          set -o pipefail
          sudo -E env "PATH=$PATH" bash .ci/run ${{ matrix.part }} | tee run.log
      - name: verdict
        if: always()
        run: sed -n '/^check  *verdict/,$s/^/    /p' run.log >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: 'logs-${{ matrix.part }}', path: target/ci, if-no-files-found: ignore }

  campaign:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25', cache: maven }
      - name: short campaign
        # As root, for network namespaces and loop mounts where Docker is not used. pipefail keeps the campaign's exit code.
        run: |
          set -o pipefail
          sudo -E env "PATH=$PATH" ./binnacle campaign --out runs | tee campaign.log
      - name: verdict, and an index over the runs
        if: always()
        run: |
          tail -n 1 campaign.log >> "$GITHUB_STEP_SUMMARY"
          sudo chown -R "$USER" .
          ./binnacle report runs || true
      - uses: actions/upload-artifact@v4
        if: always()
        with: { name: campaign, path: runs, if-no-files-found: ignore }

  performance:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with: { ref: '${{ github.event.pull_request.base.sha }}', path: base }
      - uses: actions/checkout@v4
        with: { path: head }
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25', cache: maven }
      - name: no slower than the base commit, which takes turns with it
        run: head/binnacle bench --quick --alone --previous base/binnacle --margin 0.2 --tail-margin 1 --out runs/head --summary "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: always()
        with: { name: performance, path: runs, if-no-files-found: ignore }
