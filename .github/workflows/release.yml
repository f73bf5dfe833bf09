# For a tag such as v1.2.0: runs the gate, calls `.ci/release` on both architectures, and uploads what it has written.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  gate:
    uses: ./.github/workflows/gate.yml

  build:
    strategy:
      matrix:
        # Each architecture builds on its own processor, because the AOT cache is made by running a member.
        include:
          - { architecture: amd64, runner: ubuntu-24.04 }
          - { architecture: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/setup-go@v5
        with: { go-version: stable, cache: false }
      - uses: azure/setup-helm@v4
      - run: sudo -E env "PATH=$PATH" .ci/release "${GITHUB_REF_NAME#v}" "$RUNNER_TEMP/release"
        env:
          RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}
          RELEASE_MAINTAINER: ${{ vars.RELEASE_MAINTAINER }}
          RELEASE_REGISTRY: ${{ vars.RELEASE_REGISTRY }}
          RELEASE_SIGNING_KEY: ${{ secrets.RELEASE_SIGNING_KEY }}
          RELEASE_SIGNING_PASSPHRASE: ${{ secrets.RELEASE_SIGNING_PASSPHRASE }}
      - uses: actions/upload-artifact@v4
        with: { name: 'release-${{ matrix.architecture }}', path: '${{ runner.temp }}/release', if-no-files-found: error }

  publish:
    needs: [gate, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with: { pattern: 'release-*' }
      - name: upload the files for amd64, and those that differ for arm64
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          grep arm64 release-arm64/SHA256SUMS >>release-amd64/SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --prerelease=${{ contains(github.ref_name, '-') }} \
            release-amd64/SHA256SUMS release-amd64/*.* release-arm64/*arm64*
