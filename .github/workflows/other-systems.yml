# The checker and the testing library are also for users of macOS and Windows.
name: other systems

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  libraries:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: '25', cache: maven }
      - run: ./mvnw -B install -DskipTests -pl impl/testing -am
      - run: ./mvnw -B verify -Pfull --fail-at-end -pl linearizability-checker,impl/testing
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: '${{ matrix.system }}', path: '**/target/surefire-reports', if-no-files-found: ignore }
