# shellcheck shell=bash
# Sourced by `release`: stages with their times, and a last line that begins with PASSED or FAILED.
source "$(dirname "${BASH_SOURCE[0]}")/functions.sh"

started=$SECONDS
stage='start'
result=
left_out=
declare -A background=()

verdict() {
    local exit_code=$? minutes=$(((SECONDS - started + 59) / 60))
    kill "${background[@]}" 2>/dev/null || true
    if [ "$stage" != 'done' ]; then
        echo "FAILED in: $stage (exit $exit_code, ${minutes} min)${EVIDENCE:+; logs and files are in and beside $EVIDENCE}"
    else
        echo "PASSED: $result, ${minutes} min${left_out}"
    fi
}
trap verdict EXIT
trap 'exit 130' INT

stage() {
    stage=$1
    echo
    echo "== $stage (after $(((SECONDS - started) / 60)):$(printf %02d $(((SECONDS - started) % 60))) min)"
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
