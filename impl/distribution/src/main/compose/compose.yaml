# Three members on one Docker engine: `docker compose up --wait`. Clients on this machine connect to the ports 12379,
# 22379 and 32379, and other services to m1:2379, m2:2379 and m3:2379. `down` keeps the data, and `down --volumes`
# deletes it. Clients log in as root, with the ROOT_PASSWORD of the first start; keep it in the file .env. An empty
# ROOT_PASSWORD lets everybody in.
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
  # Members trust whoever reaches their peer ports, so these listen only in a network that no other service joins.
  extra_hosts: ["m1:${PEER_NETWORK:-10.237.238}.11", "m2:${PEER_NETWORK:-10.237.238}.12", "m3:${PEER_NETWORK:-10.237.238}.13"]
  environment:
    ETCD_DATA_DIR: /var/lib/etcd/data
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_INITIAL_CLUSTER: m1=http://m1:2380,m2=http://m2:2380,m3=http://m3:2380
    ETCD_INITIAL_CLUSTER_STATE: auto
    ETCD_AUTO_COMPACTION_RETENTION: 1h
    ETCD_ROOT_PASSWORD: ${ROOT_PASSWORD?for a new cluster, write a password for root into the file .env; a cluster that began without one needs the line ROOT_PASSWORD= with no value}
    ETCDCTL_USER: ${ROOT_PASSWORD:+root:}${ROOT_PASSWORD:-}
  healthcheck:
    test: [CMD, etcdctl, endpoint, health]
    interval: 10s
    timeout: 10s
    start_period: 5m

services:
  m1:
    <<: *member
    command: [etcd, --name=m1, "--advertise-client-urls=http://m1:2379", "--listen-peer-urls=http://${PEER_NETWORK:-10.237.238}.11:2380"]
    networks: {default: {}, peers: {ipv4_address: "${PEER_NETWORK:-10.237.238}.11"}}
    ports: ["127.0.0.1:12379:2379"]
    volumes: ["m1:/var/lib/etcd"]
  m2:
    <<: *member
    command: [etcd, --name=m2, "--advertise-client-urls=http://m2:2379", "--listen-peer-urls=http://${PEER_NETWORK:-10.237.238}.12:2380"]
    networks: {default: {}, peers: {ipv4_address: "${PEER_NETWORK:-10.237.238}.12"}}
    ports: ["127.0.0.1:22379:2379"]
    volumes: ["m2:/var/lib/etcd"]
  m3:
    <<: *member
    command: [etcd, --name=m3, "--advertise-client-urls=http://m3:2379", "--listen-peer-urls=http://${PEER_NETWORK:-10.237.238}.13:2380"]
    networks: {default: {}, peers: {ipv4_address: "${PEER_NETWORK:-10.237.238}.13"}}
    ports: ["127.0.0.1:32379:2379"]
    volumes: ["m3:/var/lib/etcd"]

networks:
  peers:
    internal: true
    ipam:
      config: [{subnet: "${PEER_NETWORK:-10.237.238}.0/28"}]

volumes:
  m1:
  m2:
  m3:
