# shellcheck shell=bash
# Sourced by `run`, `extended` and `release`: stages with their times, a last line that begins with PASSED or FAILED, and
# the tools that they need.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

started=$SECONDS
stage='start'
tests_total=0
left_out=
failed_stages=
declare -A background=()

verdict() {
    local exit_code=$? minutes=$(((SECONDS - started + 59) / 60))
    kill "${background[@]}" 2>/dev/null || true
    if [ "$stage" != 'done' ]; then
        echo "FAILED in: $failed_stages$stage (${part:+part $part, }exit $exit_code, ${minutes} min)${EVIDENCE:+; logs and files are in and beside $EVIDENCE}"
    elif [ -n "$failed_stages" ]; then
        echo "FAILED in: ${failed_stages%; } (${minutes} min)${left_out}"
        exit 1
    else
        echo "PASSED: ${result:-$tests_total tests}, ${minutes} min${left_out}"
    fi
}
trap verdict EXIT
trap 'exit 143' TERM
trap 'exit 130' INT

stage() {
    stage=$1
    echo
    echo "== $stage (after $(((SECONDS - started) / 60)):$(printf %02d $(((SECONDS - started) % 60))) min)"
}

# From here on, a command that fails does not end the script. The last line names its stage.
continue_after_failures() {
    set +e -E
    trap 'note_failure $?' ERR
}

note_failure() { # exit code
    [ "$BASH_SUBSHELL" -eq 0 ] || exit "$1" # a subshell cannot set the variable, so its parent must see the failure
    if [[ "; $failed_stages" != *"; $stage; " ]]; then
        echo "== failed with exit $1: $stage"
        failed_stages+="$stage; "
    fi
}

# Runs a command with the lowest priority. `await_background` prints its output, and fails if it has failed.
in_background() { # name, command
    mkdir -p target
    nice -n 19 "${@:2}" >"target/$1.log" 2>&1 &
    background[$1]=$!
}

await_background() { # name
    local exit_code=0
    wait "${background[$1]}" || exit_code=$?
    unset "background[$1]"
    cat "target/$1.log"
    return "$exit_code"
}

# For a stage that this machine cannot run. The last line names it; in a workflow, which has all tools, it is a failure.
not_run() { # reason
    echo "NOT RUN: $1"
    [ -z "${GITHUB_ACTIONS:-}" ] || return 1
    left_out+="; NOT RUN: $stage ($1)"
}

# Adds the tests of the last build, from Surefire's reports, and deletes the reports.
count_tests() {
    local count
    count=$(find . -path '*/target/surefire-reports/TEST-*.xml' -exec sed -n 's/^<testsuite .* tests="\([0-9]*\)".*/\1/p' {} + |
        awk '{ n += $1 } END { print n + 0 }')
    [ "$count" -gt 0 ]
    tests_total=$((tests_total + count))
    delete_test_reports
}

delete_test_reports() { find . -path '*/target/surefire-reports' -prune -exec rm -r {} +; }

updated=
install() {
    [ -n "$updated" ] || apt-get update -qq
    updated=yes
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"
}

has() { command -v "$1" >/dev/null; }

# Checks the array `parts` against `all_parts`, which is also its default.
# shellcheck disable=SC2154 # the caller sets all_parts
choose_parts() {
    [ "${#parts[@]}" -gt 0 ] || parts=("${all_parts[@]}")
    local name
    for name in "${parts[@]}"; do
        if [[ $name == *' '* || " ${all_parts[*]} " != *" $name "* ]]; then
            echo "unknown part '$name'; the parts are: ${all_parts[*]}" >&2
            exit 2
        fi
    done
    delete_test_reports # of earlier builds, which would be counted
}

is_chosen() { # parts, of which one suffices
    local name
    for name; do
        if [[ " ${parts[*]} " == *" $name "* ]]; then return 0; fi
    done
    return 1
}

install_tools() {
    stage 'install missing tools'
    if ! javac -version 2>&1 | grep -E '^javac (2[5-9]|[3-9][0-9])' >/dev/null; then
        install openjdk-25-jdk-headless
    fi
    has etcdctl || install etcd-client
    has ip || install iproute2
    has iptables-restore || install iptables
    has curl || install curl
    has openssl || install openssl
    has shellcheck || install shellcheck
    has go || { echo 'Go is needed to build etcd for the comparisons: install Go 1.27 or later'; exit 1; }
}
