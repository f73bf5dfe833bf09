# Three members on one Docker engine: `docker compose up --wait`. Clients on this machine connect to the ports 12379,
# 22379 and 32379, and other services to m1:2379, m2:2379 and m3:2379. `down` keeps the data, and `down --volumes`
# deletes it. If ROOT_PASSWORD is set at the first start, clients must log in.
name: binnacle

x-member: &member
  image: ${BINNACLE_IMAGE:-localhost/binnacle/etcd:3.7.1-0.1.0-SNAPSHOT-nonroot}
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 512m
  stop_grace_period: 30s
  environment:
    ETCD_DATA_DIR: /var/lib/etcd/data
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_INITIAL_CLUSTER: m1=http://m1:2380,m2=http://m2:2380,m3=http://m3:2380
    ETCD_INITIAL_CLUSTER_STATE: auto
    ETCD_AUTO_COMPACTION_RETENTION: 1h
    ETCD_ROOT_PASSWORD: ${ROOT_PASSWORD:-}
    ETCDCTL_USER: ${ROOT_PASSWORD:+root:}${ROOT_PASSWORD:-}
  healthcheck:
    test: [CMD, etcdctl, endpoint, health]
    interval: 10s
    timeout: 10s
    start_period: 5m

services:
  m1:
    <<: *member
    command: [etcd, --name=m1, "--advertise-client-urls=http://m1:2379"]
    ports: ["127.0.0.1:12379:2379"]
    volumes: ["m1:/var/lib/etcd"]
  m2:
    <<: *member
    command: [etcd, --name=m2, "--advertise-client-urls=http://m2:2379"]
    ports: ["127.0.0.1:22379:2379"]
    volumes: ["m2:/var/lib/etcd"]
  m3:
    <<: *member
    command: [etcd, --name=m3, "--advertise-client-urls=http://m3:2379"]
    ports: ["127.0.0.1:32379:2379"]
    volumes: ["m3:/var/lib/etcd"]

volumes:
  m1:
  m2:
  m3:
