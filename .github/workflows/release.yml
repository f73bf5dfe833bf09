# Builds the packages for a tag such as v1.2.0, and publishes them with checksums and a list of their parts.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/setup-go@v5
        with: { go-version: stable, cache: false }
      - name: version of the tag
        run: ./mvnw -B -q versions:set -DnewVersion="${GITHUB_REF_NAME#v}" -DgenerateBackupPoms=false
      - run: ./mvnw -B install -Plint,release
      - run: impl/distribution/build-packages
      - run: sudo -E env "PATH=$PATH" impl/system-tests/run packages
      - name: list of parts (SBOM)
        run: ./mvnw -B -q -pl impl/distribution cyclonedx:makeBom -DoutputDirectory=target/packages -DoutputName=binnacle-sbom
      - name: checksums
        run: cd impl/distribution/target/packages && sha256sum -- * >SHA256SUMS
      - name: publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes impl/distribution/target/packages/*
