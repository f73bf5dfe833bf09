{{- include "binnacle.checkValues" . }}
{{- include "binnacle.checkUpgrade" . }}
{{- $name := include "binnacle.name" . }}
{{- $scheme := include "binnacle.scheme" . }}
{{- $domain := include "binnacle.peerDomain" . }}
{{- $hasPassword := or .Values.auth.rootPassword .Values.auth.existingSecret }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "binnacle.labels" . | nindent 4 }}
spec:
  serviceName: {{ include "binnacle.peerService" . }}
  replicas: {{ .Values.members }}
  podManagementPolicy: Parallel # no member is ready before the others run
  selector:
    matchLabels: {{- include "binnacle.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "binnacle.labels" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false # a Service named etcd would set variables that look like flags
      securityContext: {{ toJson .Values.podSecurityContext }}
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      priorityClassName: {{ quote .Values.priorityClassName }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      {{- if .Values.affinity }}
      affinity: {{ toJson .Values.affinity }}
      {{- else }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels: {{- include "binnacle.selector" $ | nindent 20 }}
            {{- end }}
      {{- end }}
      containers:
        - name: member
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default (print .Chart.AppVersion "-nonroot") }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [etcd]
          args:
            - --name=$(POD)
            - --data-dir={{ clean (print "/var/lib/etcd/" .Values.persistence.directory) }}
            - --listen-client-urls={{ $scheme }}://0.0.0.0:2379
            - --listen-peer-urls={{ $scheme }}://0.0.0.0:2380
            - --listen-metrics-urls=http://0.0.0.0:2381
            - --advertise-client-urls={{ $scheme }}://$(POD).{{ $domain }}:2379
            - --initial-advertise-peer-urls={{ include "binnacle.peerUrl" . | replace "POD" "$(POD)" }}
            - --initial-cluster={{ include "binnacle.initialCluster" . }}
            - --initial-cluster-state=auto
            {{- with .Values.restore }}
            - {{ print "--initial-restore=" . | quote }}
            {{- end }}
            {{- with .Values.backup.url }}
            - {{ print "--backup-url=" . | quote }}
            {{- end }}
            {{- if .Values.backup.keySecret }}
            - --backup-key-file=/etc/binnacle/backup/key
            {{- end }}
            {{- if $hasPassword }}
            - --root-password-file=/etc/binnacle/root/{{ .Values.auth.existingSecretKey }}
            {{- end }}
            {{- if .Values.tls.enabled }}
            - --cert-file=/etc/binnacle/tls/tls.crt
            - --key-file=/etc/binnacle/tls/tls.key
            - --peer-cert-file=/etc/binnacle/tls/tls.crt
            - --peer-key-file=/etc/binnacle/tls/tls.key
            - --peer-trusted-ca-file=/etc/binnacle/tls/ca.crt
            - --peer-client-cert-auth
            # Only the certificate that all members share has this name, so no client can act as a peer.
            - --peer-cert-allowed-hostname={{ $name }}-0.{{ $domain }}
            {{- end }}
            {{- if .Values.tls.requireClientCertificate }}
            - --trusted-ca-file=/etc/binnacle/tls/ca.crt
            - --client-cert-auth
            {{- end }}
            {{- range $flag, $value := .Values.flags }}
            - {{ print "--" $flag "=" (kindIs "string" $value | ternary $value (toJson $value)) | quote }}
            {{- end }}
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- if .Values.tls.enabled }}
            - {name: ETCDCTL_ENDPOINTS, value: "https://localhost:2379"}
            - {name: ETCDCTL_CACERT, value: /etc/binnacle/tls/ca.crt}
            {{- end }}
            {{- if .Values.tls.requireClientCertificate }}
            - {name: ETCDCTL_CERT, value: /etc/binnacle/tls/tls.crt}
            - {name: ETCDCTL_KEY, value: /etc/binnacle/tls/tls.key}
            {{- end }}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          {{- with .Values.backup.credentialsSecret }}
          envFrom: [{secretRef: {name: {{ quote . }}}}]
          {{- end }}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
          # /livez needs no majority, so nothing restarts a member that waits. /readyz fails until it has healed.
          startupProbe: {httpGet: {path: /livez, port: metrics}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 900}
          livenessProbe: {httpGet: {path: /livez, port: metrics}, timeoutSeconds: 15, failureThreshold: 30}
          readinessProbe: {httpGet: {path: /readyz, port: metrics}, periodSeconds: 2, timeoutSeconds: 5}
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: {{ .Values.persistence.volumeName }}, mountPath: /var/lib/etcd}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.tls.enabled }}
            - {name: tls, mountPath: /etc/binnacle/tls, readOnly: true}
            {{- end }}
            {{- if $hasPassword }}
            - {name: root, mountPath: /etc/binnacle/root, readOnly: true}
            {{- end }}
            {{- if .Values.backup.keySecret }}
            - {name: backup-key, mountPath: /etc/binnacle/backup, readOnly: true}
            {{- end }}
            {{- if .Values.backup.existingClaim }}
            - {name: backup, mountPath: /backup}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if .Values.tls.enabled }}
        - {name: tls, secret: {secretName: {{ .Values.tls.existingSecret | default (print $name "-tls") | quote }}}}
        {{- end }}
        {{- if $hasPassword }}
        - {name: root, secret: {secretName: {{ .Values.auth.existingSecret | default (print $name "-root") | quote }}}}
        {{- end }}
        {{- with .Values.backup.keySecret }}
        - {name: backup-key, secret: {secretName: {{ quote . }}}}
        {{- end }}
        {{- with .Values.backup.existingClaim }}
        - {name: backup, persistentVolumeClaim: {claimName: {{ quote . }}}}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: {{ .Values.persistence.volumeName }}
        annotations: {{- include "binnacle.fixed" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: {requests: {storage: {{ quote .Values.persistence.size }}}}
