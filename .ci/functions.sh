# shellcheck shell=bash
# Sourced by the scripts of this folder, and before each command of `.ci/checks`. Changes to the root of the checkout.
set -Eeuo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
trap 'echo "failed: $BASH_COMMAND" >&2' ERR
trap 'exit 143' TERM # with a trap, the shell waits until its command has cleaned up

has() { command -v "$1" >/dev/null; }

# Checks that run side by side may call this.
install() { # Debian's packages
    DEBIAN_FRONTEND=noninteractive flock /run/lock/binnacle-install \
        sh -c 'apt-get update -qq && apt-get install -y -qq --no-install-recommends "$@"' install "$@"
}

install_jdk() {
    javac -version 2>&1 | grep -E '^javac (2[5-9]|[3-9][0-9])' >/dev/null || install openjdk-25-jdk-headless
}

install_tools() {
    local tool absent=()
    for tool in etcdctl:etcd-client ip:iproute2 iptables-restore:iptables curl openssl shellcheck strace; do
        has "${tool%:*}" || absent+=("${tool#*:}")
    done
    [ "${#absent[@]}" -eq 0 ] || install "${absent[@]}"
}

# The runner starts before any build, so it is compiled here. Only its package-info.java needs a library.
start_runner() { # its arguments
    local classes=target/ci/runner sources
    mapfile -t sources < <(find impl/ci/src/main/java -name '*.java' ! -name package-info.java)
    install_jdk >&2 && javac -J-XX:TieredStopAtLevel=1 -d "$classes" "${sources[@]}" || { echo '0 passed, 1 failed' && exit 1; }
    # The checks inherit the limit of open files, which a JVM would raise.
    exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-MaxFDLimit -cp "$classes" dev.binnacle.ci.Main "$@"
}

size() { # at night, in the short form
    if [ "$CHECK_FORM" = short ]; then echo "$2"; else echo "$1"; fi
}

# Runs Maven on the classes of the preparation `build`, and goes on after a module whose tests fail. A run without
# tests fails too. The reports move to the folder of the logs, where no later check counts or deletes them.
run_tests() { # command
    local count
    rm -rf "$CHECK_FILES" && mkdir -p "$CHECK_FILES"
    delete_test_reports
    "$@" -B --fail-never -Dmaven.compiler.useIncrementalCompilation=false -Denforcer.skip | tee "$CHECK_FILES/maven.log"
    find_test_reports -exec cp -r --parents -t "$CHECK_FILES" {} +
    delete_test_reports
    if ! grep -aqxF '[INFO] BUILD SUCCESS' "$CHECK_FILES/maven.log"; then
        grep -a '^\[ERROR\]   ' "$CHECK_FILES/maven.log" | cut -c 1-300 || true # the failed tests of all modules
        echo "Maven has failed; the reports of its tests are in $CHECK_FILES"
        exit 1
    fi
    count=$(find "$CHECK_FILES" -name 'TEST-*.xml' -exec sed -n 's/^<testsuite .* tests="\([0-9]*\)".*/\1/p' {} + |
        awk '{ n += $1 } END { print n + 0 }')
    echo "$count tests have passed"
    [ "$count" -gt 0 ]
}

find_test_reports() { # action of find
    find . -path ./target -prune -o -path '*/target/surefire-reports' -prune "$@"
}

delete_test_reports() { find_test_reports -exec rm -r {} +; }

# Prints the folders with the tests of the modules that a change has affected, which are all without --since.
affected_tests() {
    local module
    for module in $CHECK_MODULES; do
        if [ -d "$module/src/test/java" ]; then echo "$module/src/test/java"; fi
    done
}

# Prints the option of Maven that leaves out the tests of the other modules, if there are any.
without_unaffected_tests() {
    local module classes=$CHECK_FILES.excluded
    sed -n 's,.*<module>\(.*\)</module>.*,\1,p' pom.xml | while read -r module; do
        if [[ " $CHECK_MODULES " != *" $module "* && -d $module/src/test/java ]]; then
            find "$module/src/test/java" -name '*.java' -printf '%P\n'
        fi
    done >"$classes"
    if [ -s "$classes" ]; then
        echo '**/*$*' >>"$classes" # the default, which this list replaces
        echo "-Dsurefire.excludesFile=$classes"
    fi
}

# Prints the affected classes with this tag. Naming them spares the other modules a JVM that would find no test.
tagged_tests() { # tag
    local folders
    mapfile -t folders < <(affected_tests)
    grep -rlF --include='*.java' "Tag(\"$1\")" "${folders[@]}" | sed 's,.*/java/,,' | paste -sd,
}

system_tests() { # Maven's options
    run_tests ./mvnw test -pl impl/system-tests -am -Dsurefire.failIfNoSpecifiedTests=false "$@"
}

# Starts a Docker engine until the end of the check, unless one runs.
start_docker() {
    has dockerd || install docker.io
    if docker info >/dev/null 2>&1; then return; fi
    dockerd >"$CHECK_FILES.dockerd.log" 2>&1 &
    # shellcheck disable=SC2064 # the process is known now
    trap "kill $! 2>/dev/null && wait $! || true" EXIT
    for _ in $(seq 30); do
        if docker info >/dev/null 2>&1; then return; fi
        sleep 1
    done
    echo "no Docker engine starts here; see $CHECK_FILES.dockerd.log"
    exit 1
}
