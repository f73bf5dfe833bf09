# shellcheck shell=bash
# Sourced by the suites that run Kubernetes. Builds or fetches its programs into target/, and installs nothing on the machine.
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../../../../.." && pwd)

# Prints the folder with kubeadm, kubelet, kubectl and the control plane, built from our Go module. The first build takes
# about 20 minutes of CPU time.
kubernetes_programs() (
    set -e
    cd "$repository/impl/system-tests/src/test/go/kubernetes"
    version=$(go list -m -f '{{.Version}}' k8s.io/kubernetes)
    folder=$repository/target/kubernetes-$version stamp='-X k8s.io/component-base/version'
    if [ ! -d "$folder" ]; then
        echo "building Kubernetes $version, once" >&2
        IFS=. read -r major minor _ <<<"${version#v}"
        CGO_ENABLED=0 go build -o "$folder.partial/" \
            -ldflags="-s -w $stamp.gitVersion=$version $stamp.gitMajor=$major $stamp.gitMinor=$minor" tool
        mv "$folder.partial" "$folder"
    fi
    echo "$folder"
)

# Prints the folder with the same programs of an earlier release, from conda-forge.
packaged_kubernetes() { # version
    local prefix=$repository/target/kubernetes-$1
    [ -x "$prefix/bin/kubectl" ] ||
        micromamba create -y -q -p "$prefix" -c conda-forge "kubernetes-server=$1" "kubernetes-client=$1" >&2
    echo "$prefix/bin"
}

# Prints the folder with CoreDNS, Helm and Compose, from conda-forge.
container_tools() {
    local prefix=$repository/target/container-tools
    [ -x "$prefix/bin/helm" ] || micromamba create -y -q -p "$prefix" -c conda-forge coredns kubernetes-helm docker-compose >&2
    echo "$prefix/bin"
}

# Runs this suite again as process 1 of new namespaces. Processes and mounts end with them; only then can their files be deleted.
run_isolated() { # arguments
    files=$(mktemp -d)
    trap '[ -n "${KEEP:-}" ] || rm -rf "$files"' EXIT
    TMPDIR=$files timeout -s KILL 2400 unshare --mount --net --uts --ipc --pid --fork --mount-proc --kill-child "$0" "$@"
}

# Prints a folder with the unpacked files of Debian's packages, and of the packages that they need and the machine lacks.
debian_programs() { # name of the folder, packages...
    local root=$repository/target/$1 package
    if [ ! -d "$root" ]; then
        rm -rf "$root.partial" && mkdir -p "$root.partial/partial"
        apt-get update -qq
        apt-get install -y -qq --download-only --reinstall --no-install-recommends -o APT::Sandbox::User=root \
            -o "Dir::Cache::archives=$root.partial" "${@:2}"
        for package in "$root.partial"/*.deb; do dpkg-deb --extract "$package" "$root.partial" && rm "$package"; done
        mv "$root.partial" "$root"
    fi >&2
    echo "$root"
}

# Prints the folder with the chart of a commit, which needs the history of this repository.
chart_of() { # commit
    local release=$1
    local folder=$repository/target/chart-$release
    if [ ! -d "$folder" ]; then
        mkdir -p "$folder.sources"
        git -C "$repository" archive "$release:impl/distribution/src/main" chart package/conf | tar x -C "$folder.sources"
        cp -rL "$folder.sources/chart" "$folder"
    fi
    echo "$folder"
}
