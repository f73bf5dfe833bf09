# shellcheck shell=bash
# Sourced by the suites that run a Java program of the tests. Changes to the root of the checkout.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../../../../.."

# The class path of a module's tests. The build writes the list of its libraries in the phase `package`.
test_class_path() { # module
    echo "$PWD/$1/target/test-classes:$PWD/$1/target/classes:$(cat "$1/target/test-class-path.txt")"
}
