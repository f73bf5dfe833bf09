# shellcheck shell=bash
# Sourced by the suites that run Kubernetes. Fetches its programs into target/, and installs nothing on the machine.
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../../../../.." && pwd)

# Prints the folder with kubeadm, kubelet, kubectl and the control plane of a release, from conda-forge.
kubernetes_programs() { # version
    local prefix=$repository/target/kubernetes-$1
    [ -x "$prefix/bin/kubectl" ] ||
        micromamba create -y -q -p "$prefix" -c conda-forge "kubernetes-server=$1" "kubernetes-client=$1" >&2
    echo "$prefix/bin"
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
