# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # members.sh sets work, and the suite uses kubelet_configuration
# Sourced after members.sh, in namespaces of their own for mounts, processes, network and host name. Makes them a node
# with containerd and a kubelet. Control groups and the kernel's settings are read-only, and all files go to $work.

# Runs the blocks marked `bash` under a heading of $page.
follow() { # heading
    echo "$script: $1 (at $SECONDS s)"
    awk -v heading="## $1" '/^## / { found = $0 == heading } /^```$/ { inside = 0 }
        found && inside; /^```bash$/ { inside = 1 }' "$page" >"$work/commands"
    [ -s "$work/commands" ] || fail "the page has no commands under '$1'"
    # shellcheck source=/dev/null
    source "$work/commands" >>"$work/commands.log" 2>&1
}

isolate_node() { # folder with Debian's programs
    local folder setting
    for folder in etc var/lib var/log usr/libexec; do
        mkdir -p "$work/upper/$folder" "$work/overlay/$folder"
        mount -t overlay overlay -o "lowerdir=/$folder,upperdir=$work/upper/$folder,workdir=$work/overlay/$folder" \
            "/$folder"
    done
    mkdir -p "$work/kubelet" /var/lib/kubelet
    mount --bind "$work/kubelet" /var/lib/kubelet
    mount -t tmpfs tmpfs /run
    findmnt --submounts --noheadings --list --output TARGET /sys | xargs -n 1 mount -o remount,bind,ro
    mount --bind /proc/sys /proc/sys
    mount --bind /proc/sys/net /proc/sys/net # these belong to the network namespace
    mount -o remount,bind,ro /proc/sys
    # The kubelet insists on these values. It reads them from copies.
    for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
        kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
        folder=$(mktemp -p "$work") && echo "${setting#*=}" >"$folder" &&
            mount --bind "$folder" "/proc/sys/${setting%=*}"
    done
    mount --make-rshared /

    hostname node
    ip link set lo up
    ip link add uplink type veth peer name unused
    ip address add 10.77.0.1/24 dev uplink
    ip link set unused up
    ip link set uplink up
    ip route add default dev uplink
    echo 1 >/proc/sys/net/ipv4/ip_forward
    rm -f /etc/hosts /etc/resolv.conf
    printf '127.0.0.1 localhost\n10.77.0.1 node\n' >/etc/hosts
    echo 'nameserver 10.77.0.1' >/etc/resolv.conf

    # Without privileges, runc goes on when it cannot create control groups.
    mkdir "$work/bin"
    printf '#!/bin/sh\nexec %s --rootless=true "$@"\n' "$1/usr/sbin/runc" >"$work/bin/runc"
    chmod +x "$work/bin/runc"
    PATH=$work/bin:$1/usr/bin:$1/usr/sbin:$PATH
}

start_containerd() { # folder with Debian's programs, image of sandboxes
    mkdir -p /etc/cni/net.d
    echo '{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "ptp",
        "ipam": {"type": "host-local", "subnet": "10.78.0.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}' >/etc/cni/net.d/pods.conflist
    cat >"$work/containerd.toml" <<TOML
version = 2
root = "$work/containerd"
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.monitor.v1.cgroups", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$2"
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
cni.bin_dir = "$1/usr/lib/cni"
TOML
    containerd --config "$work/containerd.toml" >"$work/containerd.log" 2>&1 &
    await containerd 30 ctr version
}

# Loads an image that has one program of this machine and its libraries, since no registry is at hand.
load_image() { # name, program, arguments...
    local folder command
    folder=$(mktemp -d -p "$work")
    mkdir -p "$folder"/layer/{usr/local/bin,tmp}
    cp -L "$2" "$folder/layer/usr/local/bin"
    for library in $(ldd "$2" /bin/sh 2>/dev/null | grep -o "/[^ ]*\.so[^ ]*" | sort -u); do
        cp -L --parents "$library" "$folder/layer"
    done
    tar cf "$folder/layer.tar" -C "$folder/layer" .
    command=$(printf '"%s",' "$(basename "$2")" "${@:3}")
    echo '{"architecture": "'"$(dpkg --print-architecture)"'", "os": "linux",
        "config": {"Env": ["PATH=/usr/local/bin"], "Cmd": ['"${command%,}"']},
        "rootfs": {"type": "layers", "diff_ids": ["sha256:'"$(sha256sum <"$folder/layer.tar" | cut -c 1-64)"'"]}}' >"$folder/config.json"
    echo '[{"Config": "config.json", "RepoTags": ["'"$1"'"], "Layers": ["layer.tar"]}]' >"$folder/manifest.json"
    tar c -C "$folder" manifest.json config.json layer.tar | ctr --namespace k8s.io images import - >/dev/null
    rm -r "$folder"
}

# Prints the images that the kubeadm of a folder asks for.
images_of() { "$1/kubeadm" config images list --kubernetes-version "$("$1/kubeadm" version -o short)"; }

# Loads those images, without the ones of add-ons.
load_kubernetes_images() { # folder
    local image name
    for image in $(images_of "$1"); do
        name=${image##*/} && name=${name%:*}
        case $name in
            etcd | kube-proxy | coredns) ;;
            pause) load_image "$image" /bin/sleep infinity ;;
            *) load_image "$image" "$1/$name" ;;
        esac
    done
}

# Does what the kubelet's unit of systemd does.
run_kubelet() { # program
    while sleep 1; do
        [ -f /var/lib/kubelet/config.yaml ] || continue
        "$1" --config /var/lib/kubelet/config.yaml --kubeconfig /etc/kubernetes/kubelet.conf || true
    done >"$work/kubelet.log" 2>&1 &
}

kubelet_configuration='
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
cgroupsPerQOS: false
enforceNodeAllocatable: [none]
protectKernelDefaults: true
failSwapOn: false
failCgroupV1: false
makeIPTablesUtilChains: false
oomScoreAdj: 0
fileCheckFrequency: 2s
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 1Mi, nodefs.available: 1Mi}
clusterDNS: [10.77.0.1]
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock'
