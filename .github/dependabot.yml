# Proposes new versions of the libraries and actions. The gate decides on each proposal.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: weekly }
    groups:
      compatible:
        patterns: ['*']
        update-types: [minor, patch]
        # Some of their releases lack parts. On their own, they cannot hold back the others.
        exclude-patterns: ['net.openhft:*', 'io.grpc:protoc-gen-grpc-java']
    ignore:
      # pom.xml gives the reasons.
      - dependency-name: 'net.jqwik:*'
      - dependency-name: 'tools.aqua:z3-turnkey'
      - dependency-name: 'org.junit*'
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: weekly }
    groups:
      actions: { patterns: ['*'] }
