# The checks that take too long for a pull request, and new seeds for everything that has seeds.
name: nightly

on:
  schedule: [{ cron: '17 2 * * *' }]
  workflow_dispatch:

permissions:
  contents: read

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
          parts=$(bash .ci/extended --parts)
          echo "parts=$parts" >> "$GITHUB_OUTPUT"

  extended:
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ (matrix.part == 'reports' || matrix.part == 'threads') && 330 || 180 }} # these two take hours
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
        exclude: [{ part: simulation }] # it has a job of its own, in shards
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 } # several parts need the commit of the previous release
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/setup-go@v5
        with: { go-version: '1.27', cache: false }
      - uses: actions/setup-python@v5
        with: { python-version: '3.15' }
      - run: rustup default 1.100
        if: matrix.part == 'models'
      - uses: mamba-org/setup-micromamba@v2
      - name: package sources for arm64, which Ubuntu keeps among its ports
        if: matrix.part == 'machines'
        working-directory: /etc/apt/sources.list.d
        run: |
          ports=$(grep -m 1 '^BaseURI: .*ports' /usr/share/python-apt/templates/Ubuntu.info)
          sed -e "s|^URIs:.*|URIs: ${ports#* }|" -e '/^Types:/a Architectures: arm64' ubuntu.sources | sudo tee ports.sources
          sudo sed -i '/^Types:/a Architectures: amd64' ubuntu.sources
      - run: sudo -E env "PATH=$PATH" BINNACLE_RUNS=50 bash .ci/extended ${{ matrix.part }}
      - name: the seeds and times that found the planted bugs
        if: ${{ !cancelled() && startsWith(matrix.part, 'planted-bugs') }}
        run: |
          sudo chown -R "$USER" target/planted-bugs
          sed 's/^/    /' target/planted-bugs/*/report.tsv >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: ${{ matrix.part }}
          path: |
            target/campaigns
            target/planted-bugs
            target/mutation-score/*/mutants.tsv
            target/ci
          if-no-files-found: ignore
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() && (matrix.part == 'map' || matrix.part == 'soak') }}
        with: { name: 'results-of-${{ matrix.part }}', path: 'target/${{ matrix.part }}' }
      - uses: actions/upload-pages-artifact@v3
        if: ${{ !cancelled() && matrix.part == 'reports' }}
        with: { path: target/reports }

  publish:
    needs: extended
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions: { pages: write, id-token: write }
    environment: github-pages
    steps:
      - uses: actions/deploy-pages@v4

  simulation:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2, 3, 4, 5, 6, 7]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25', cache: maven }
      - name: seeds that no other shard and no other night has
        env:
          SHARD: ${{ matrix.shard }}
        run: |
          seed=$(((GITHUB_RUN_NUMBER * 8 + SHARD) * 10000000))
          sudo -E env "PATH=$PATH" BINNACLE_MINUTES=60 BINNACLE_SEED=$seed bash .ci/extended simulation
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: 'simulation-${{ matrix.shard }}', path: 'seed-*', if-no-files-found: ignore }
