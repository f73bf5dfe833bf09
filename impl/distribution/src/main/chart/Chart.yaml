apiVersion: v2
name: binnacle
description: A key-value store with etcd's API, whose members heal after the loss of a volume
type: application
kubeVersion: ">=1.25.0-0"
# The build of the packages sets both versions.
version: 0.1.0-SNAPSHOT
appVersion: 3.7.1-0.1.0-SNAPSHOT
