# Fails if a library in the packages of main, or of the latest release, has a published advisory. SECURITY.md says what follows.
name: advisories

on:
  schedule: [{ cron: '43 1 * * *' }]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: mamba-org/setup-micromamba@v2
      - run: micromamba create -y -q -p "$RUNNER_TEMP/scanner" -c conda-forge 'osv-scanner=2'
      - name: the list of parts of main
        run: |
          ./mvnw -B -q package -Prelease -Dmaven.test.skip -Dpackages.skip -pl impl/distribution -am
          cp impl/distribution/target/bom.json "$RUNNER_TEMP/main.cdx.json"
      - name: the list of parts of the latest release, if there is one
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          tag=$(gh release list --exclude-drafts --limit 1 --json tagName --jq '.[].tagName')
          [ -z "$tag" ] || gh release download "$tag" --pattern '*-sbom.json' --output "$RUNNER_TEMP/$tag.cdx.json"
      - name: scan both; a list without libraries fails too
        run: |
          exit_code=0
          for list in "$RUNNER_TEMP"/*.cdx.json; do
            "$RUNNER_TEMP/scanner/bin/osv-scanner" scan source --config .github/osv-scanner.toml --lockfile "$list" || exit_code=$?
          done
          exit "$exit_code"
