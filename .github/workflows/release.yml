# For a tag such as v1.2.0: builds the packages for both architectures and the jars of the two libraries, and publishes
# them with checksums and a list of their parts. docs/internals/development.md has the steps of a release.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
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
      - name: version of the tag
        # The suite `packages` compares the names of the files with those in these two pages.
        run: |
          version=${GITHUB_REF_NAME#v}
          # The edits below would otherwise make the build call itself dirty.
          echo "MAVEN_ARGS=-Dbinnacle.commit=$(git rev-parse --short=8 HEAD)" >>"$GITHUB_ENV"
          former=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
          ./mvnw -B -q versions:set -DnewVersion="$version" -DgenerateBackupPoms=false
          sed -i -e "s/$former/$version/g" -e "s/${former/-SNAPSHOT/\~snapshot}/$version/g" docs/getting-started/installation.md docs/operating/kubernetes.md
          mkdir "$RUNNER_TEMP/release"
      - name: tests, the jars of the libraries, and the list of parts (SBOM)
        if: matrix.architecture == 'amd64'
        run: |
          version=${GITHUB_REF_NAME#v}
          ./mvnw -B install -Plint,release
          for library in binnacle-testing binnacle-linearizability-checker; do
            cp ~/.m2/repository/dev/binnacle/"$library/$version/$library-$version"{.pom,.jar,-sources.jar,-javadoc.jar} "$RUNNER_TEMP/release"
          done
          cp pom.xml "$RUNNER_TEMP/release/binnacle-parent-$version.pom"
          ./mvnw -B -q -pl impl/distribution cyclonedx:makeBom -DoutputDirectory="$RUNNER_TEMP/release" -DoutputName=binnacle-sbom
      - run: impl/distribution/build-packages
      - run: sudo -E env "PATH=$PATH" impl/system-tests/run packages
      - run: cp impl/distribution/target/packages/* "$RUNNER_TEMP/release"
      - name: one archive without a runtime serves both architectures
        if: matrix.architecture != 'amd64'
        run: rm "$RUNNER_TEMP"/release/*-no-runtime.tar.gz
      - uses: actions/upload-artifact@v4
        with: { name: 'release-${{ matrix.architecture }}', path: '${{ runner.temp }}/release', if-no-files-found: error }

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with: { pattern: 'release-*', path: release, merge-multiple: true }
      - name: checksums
        run: cd release && sha256sum -- * >SHA256SUMS
      - name: publish
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes release/*
