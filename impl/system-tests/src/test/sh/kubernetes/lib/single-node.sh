# shellcheck shell=bash
# shellcheck disable=SC2154 # members.sh sets work, and node.sh sets kubelet_configuration
# Sourced after node.sh. Runs a control plane, a kubelet and CoreDNS as plain processes, with their files in the current folder.

start_control_plane() { # etcd, flags of the controller manager
    local token
    token=$(openssl rand -hex 16)
    echo "$token,admin,admin,system:masters" >tokens.csv
    openssl genrsa -out accounts.key 2048 2>/dev/null
    export KUBECONFIG=$work/kubeconfig
    cat >"$KUBECONFIG" <<END
apiVersion: v1
kind: Config
current-context: node
clusters: [{name: node, cluster: {server: "https://10.77.0.1:6443", certificate-authority: $work/api/apiserver.crt}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: node, context: {cluster: node, user: admin}}]
END
    "$1" --unsafe-no-fsync >store.log 2>&1 &
    kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir api --advertise-address 10.77.0.1 --token-auth-file tokens.csv \
        --service-account-key-file accounts.key --service-account-signing-key-file accounts.key --service-account-issuer https://node \
        --service-cluster-ip-range 10.79.0.0/24 --disable-admission-plugins ServiceAccount >api.log 2>&1 &
    await 'the API server' 180 curl -fsk --header "Authorization: Bearer $token" https://10.77.0.1:6443/readyz
    kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 "${@:2}" >controllers.log 2>&1 &
}

start_kubernetes() { # etcd
    start_control_plane "$1"
    kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 >scheduler.log 2>&1 &
    cat >kubelet.yaml <<END
$kubelet_configuration
clusterDomain: cluster.local
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
END
    kubelet --config kubelet.yaml --kubeconfig "$KUBECONFIG" >kubelet.log 2>&1 &
    # The times are those of kubeadm. Other names do not exist.
    cat >Corefile <<END
cluster.local in-addr.arpa {
    bind 10.77.0.1
    kubernetes {
        kubeconfig $KUBECONFIG
        ttl 30
    }
    cache 30
}
. {
    bind 10.77.0.1
    template ANY ANY {
        rcode NXDOMAIN
    }
}
END
    coredns -conf Corefile >dns.log 2>&1 &
    kubectl wait --for create node/node --timeout 3m >/dev/null
}

# Helm's --wait can miss a deletion in the foreground, and then fails: https://github.com/helm/helm/issues/31766
await_deletions() { await 'the deletion of the release' 300 has_no_deletion; }

has_no_deletion() {
    local times
    times=$(kubectl get all,configmaps,secrets,serviceaccounts,networkpolicies,poddisruptionbudgets \
        -o 'jsonpath={.items[*].metadata.deletionTimestamp}') && [ -z "$times" ]
}

# Stands in for a provisioner. Unlike those of the type hostPath, these volumes get the group of their pod.
create_volumes() { # count
    local i
    for i in $(seq "$1"); do
        mkdir "$work/volume-$i"
        echo "---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: volume-$i}, spec: {capacity: {storage: 8Gi},
            accessModes: [ReadWriteOnce], local: {path: $work/volume-$i}, nodeAffinity: {required: {nodeSelectorTerms:
            [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}"
    done | kubectl create -f - >/dev/null
}
