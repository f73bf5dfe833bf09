// Replaces etcd's server in the tests of Kubernetes; see ../kubernetes.
module go.etcd.io/etcd/server/v3

go 1.26

require (
	go.etcd.io/etcd/client/pkg/v3 v3.7.1
	go.etcd.io/etcd/client/v3 v3.7.0
)
