# For a tag such as v1.2.0: runs the gate, calls `.ci/release` on both processors, and uploads what it has written.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  gate:
    uses: ./.github/workflows/gate.yml

  # Each processor builds its own packages, because the AOT cache is made by running a member.
  arm64:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 60
    env: { RELEASE_OTHER_PROCESSOR: none }
    steps: &release
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/setup-go@v5
        with: { go-version: '1.27', cache: false }
      - uses: azure/setup-helm@v4
      - uses: actions/download-artifact@v4
        if: env.RELEASE_OTHER_PROCESSOR != 'none'
        with: { name: release-arm64, path: '${{ env.RELEASE_OTHER_PROCESSOR }}' }
      - run: sudo -E env "PATH=$PATH" .ci/release "${GITHUB_REF_NAME#v}" "$RUNNER_TEMP/release"
        env:
          RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}
          RELEASE_MAINTAINER: ${{ vars.RELEASE_MAINTAINER }}
          RELEASE_REGISTRY: ${{ vars.RELEASE_REGISTRY }}
          RELEASE_SIGNING_KEY: ${{ secrets.RELEASE_SIGNING_KEY }}
          RELEASE_SIGNING_PASSPHRASE: ${{ secrets.RELEASE_SIGNING_PASSPHRASE }}
      - uses: actions/upload-artifact@v4
        with: { name: 'release-${{ github.job }}', path: '${{ runner.temp }}/release', if-no-files-found: error }
      - name: the logs, and the runs of the campaign
        if: failure()
        run: |
          sudo find /tmp -path '/tmp/binnacle-release.*' -type f \( -name '*.log' -o -path '*/runs-*' -o -path '*/surefire-reports/*' \) -print0 |
            sudo tar czf evidence.tar.gz --null --files-from -
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: 'evidence-${{ github.job }}', path: evidence.tar.gz }

  # It adds the files for arm64 to its own, and joins the images.
  amd64:
    needs: arm64
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env: { RELEASE_OTHER_PROCESSOR: target/arm64 }
    steps: *release

  publish:
    needs: [gate, amd64]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with: { name: release-amd64, path: release }
      - name: upload a draft, and publish it if GitHub returns the same names and contents
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes --prerelease=${{ contains(github.ref_name, '-') }} \
            release/SHA256SUMS release/*.*
          gh release download "$GITHUB_REF_NAME" --dir uploaded
          env -C uploaded sha256sum --strict --check SHA256SUMS
          gh release edit "$GITHUB_REF_NAME" --draft=false
