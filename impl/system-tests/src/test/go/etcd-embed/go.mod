// Replaces etcd's server in the tests of Kubernetes; see ../../sh/kubernetes/kubernetes.
module go.etcd.io/etcd/server/v3

go 1.27

// No newer than Kubernetes' own, or its tests would run with another client than its programs.
require (
	go.etcd.io/etcd/client/pkg/v3 v3.7.3
	go.etcd.io/etcd/client/v3 v3.7.3
)
