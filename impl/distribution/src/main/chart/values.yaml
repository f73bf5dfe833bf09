# The number of members: 1, 3 or 5. A later change is refused, with the steps that are safe.
members: 3

image:
  repository: localhost/binnacle/etcd
  # By default, the nonroot image of this chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

tls:
  # TLS for clients and between members. It cannot be switched on or off later.
  enabled: false
  # A Secret with tls.crt, tls.key and ca.crt. Without one, the chart creates certificates that last ten years.
  existingSecret: ""
  # Whether clients need a certificate of the same authority.
  requireClientCertificate: false

auth:
  # A new cluster creates the user root with this password, and enables authentication before it serves.
  rootPassword: ""
  # A Secret that has this password instead, and its key.
  existingSecret: ""
  existingSecretKey: password

backup:
  # The target of the continuous backup: s3://BUCKET/PREFIX, or file:///backup/NAME with existingClaim.
  url: ""
  # A Secret whose keys become variables, such as AWS_ACCESS_KEY_ID, AWS_REGION and AWS_ENDPOINT_URL.
  credentialsSecret: ""
  # A Secret whose entry "key" encrypts the backup.
  keySecret: ""
  # A claim that all members mount at /backup.
  existingClaim: ""

# What the cluster begins with if all its volumes are empty: BACKUP_URL@MOMENT, or the path of a snapshot.
restore: ""

persistence:
  size: 8Gi
  # By default, the default class of the cluster.
  storageClass: ""
  # The claims are named VOLUME_NAME-POD.
  volumeName: data
  # The data dir within the volume; "." for its top.
  directory: data

monitoring:
  # These two need the Prometheus Operator. The rules cover all clusters that a Prometheus scrapes.
  podMonitor: false
  alertRules: false
  # Labels by which Prometheus selects them.
  labels: {}

# More flags of the members, without their hyphens.
flags:
  auto-compaction-retention: 1h
env: []

resources:
  requests: {cpu: 100m, memory: 512Mi}
  limits: {memory: 512Mi}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
# By default, members prefer different nodes and zones.
affinity: {}

# The name of the StatefulSet; by default that of the release, with "-binnacle" unless it contains that word.
fullnameOverride: ""
# The Service for clients, which leads only to ready members; by default the name of the StatefulSet.
clientServiceName: ""
# The headless Service that names the members; by default the name of the StatefulSet with "-peers".
peerServiceName: ""
clusterDomain: cluster.local
