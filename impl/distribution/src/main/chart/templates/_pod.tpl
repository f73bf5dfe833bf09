{{/* With --reuse-values, an upgrade lacks the defaults of newer values, so each of those may be absent. */}}
{{- define "binnacle.pod" -}}
{{- $selector := dict "matchLabels" (include "binnacle.selector" . | fromYaml) -}}
{{- $pullSecrets := list -}}
{{- range concat ((.Values.global).imagePullSecrets | default list) (.Values.image.pullSecrets | default list) -}}
  {{- $pullSecrets = append $pullSecrets (kindIs "string" . | ternary (dict "name" .) .) -}}
{{- end -}}
metadata:
  labels: {{ include "binnacle.labelsWith" (list . .Values.podLabels) }}
  annotations: {{ toJson .Values.podAnnotations }}
spec:
  {{- /* Kubernetes would fill an empty name from the deprecated field, which keeps the former one. */}}
  serviceAccountName: {{ include "binnacle.serviceAccount" . | default "default" | quote }}
  automountServiceAccountToken: {{ (.Values.serviceAccount).automountServiceAccountToken | default false }}
  enableServiceLinks: false # a Service named etcd would set variables that look like flags
  securityContext: {{ include "binnacle.podSecurityContext" . }}
  imagePullSecrets: {{ uniq $pullSecrets | toJson }}
  priorityClassName: {{ quote .Values.priorityClassName }}
  nodeSelector: {{ toJson .Values.nodeSelector }}
  tolerations: {{ toJson .Values.tolerations }}
  {{- with .Values.topologySpreadConstraints }}
  topologySpreadConstraints:
    {{- range . }}
    - {{ set (deepCopy .) "labelSelector" (dig "labelSelector" $selector .) | toJson }}
    {{- end }}
  {{- end }}
  {{- if .Values.affinity }}
  affinity: {{ toJson .Values.affinity }}
  {{- else }}
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - {weight: 100, podAffinityTerm: {topologyKey: {{ . }}, labelSelector: {{ toJson $selector }}}}
        {{- end }}
  {{- end }}
  containers:
    - {{ include "binnacle.container" . | indent 6 | trim }}
  volumes:
    {{- range include "binnacle.volumes" . | fromYaml }}
    - {{ toJson . }}
    {{- end }}
    {{- range .Values.extraVolumes }}
    - {{ toJson . }}
    {{- end }}
{{- end -}}

{{- define "binnacle.container" -}}
name: member
image: {{ include "binnacle.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
command: [etcd]
args:
  {{- range $flag, $text := include "binnacle.flags" . | fromYaml }}
  - {{ print "--" $flag "=" $text | quote }}
  {{- end }}
env:
  - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
  {{- if eq (include "binnacle.scheme" .) "https" }}
  - {name: ETCDCTL_ENDPOINTS, value: "https://localhost:2379"}
  - {name: ETCDCTL_CACERT, value: /etc/binnacle/tls/ca.crt}
  {{- end }}
  {{- if .Values.tls.requireClientCertificate }}
  - {name: ETCDCTL_CERT, value: /etc/binnacle/tls/tls.crt}
  - {name: ETCDCTL_KEY, value: /etc/binnacle/tls/tls.key}
  {{- end }}
  {{- with include "binnacle.env" . }}{{ trim . | nindent 2 }}{{ end }}
{{- with .Values.backup.credentialsSecret }}
envFrom: [{secretRef: {name: {{ quote . }}}}]
{{- end }}
ports:
  - {name: client, containerPort: 2379}
  - {name: peer, containerPort: 2380}
  - {name: metrics, containerPort: 2381}
{{- range $name, $probe := include "binnacle.probes" . | fromYaml }}
{{- $given := get $.Values $name | default dict }}
{{- if dig "enabled" true $given }}
{{ $name }}: {{ mergeOverwrite $probe (omit $given "enabled") | toJson }}
{{- end }}
{{- end }}
resources: {{ toJson .Values.resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: {{ .Values.persistence.volumeName }}, mountPath: /var/lib/etcd}
  {{- range $path, $volume := include "binnacle.volumes" . | fromYaml }}
  - {name: {{ $volume.name }}, mountPath: {{ $path }}{{ if $volume.secret }}, readOnly: true{{ end }}}
  {{- end }}
  {{- range .Values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- end -}}

{{/* /livez needs no majority, so nothing restarts a member that waits. /readyz fails until it has healed. */}}
{{- define "binnacle.probes" -}}
startupProbe: {httpGet: {path: /livez, port: metrics}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 900}
livenessProbe: {httpGet: {path: /livez, port: metrics}, timeoutSeconds: 15, failureThreshold: 30}
readinessProbe: {httpGet: {path: /readyz, port: metrics}, periodSeconds: 2, timeoutSeconds: 5}
{{- end -}}

{{/* The volumes of the chart besides that of the data, by their path in the container. */}}
{{- define "binnacle.volumes" -}}
{{- $tls := include "binnacle.tls" . | fromYaml -}}
/tmp: {name: tmp, emptyDir: {}}
{{- with $tls.client }}
/etc/binnacle/tls: {name: tls, secret: {secretName: {{ quote . }}}}
{{- end }}
{{- with $tls.peer }}
/etc/binnacle/peer-tls: {name: peer-tls, secret: {secretName: {{ quote . }}}}
{{- end }}
{{- with include "binnacle.rootSecret" . }}
/etc/binnacle/root: {name: root, secret: {secretName: {{ quote . }}}}
{{- end }}
{{- with .Values.backup.keySecret }}
/etc/binnacle/backup: {name: backup-key, secret: {secretName: {{ quote . }}}}
{{- end }}
{{- with .Values.backup.existingClaim }}
/backup: {name: backup, persistentVolumeClaim: {claimName: {{ quote . }}}}
{{- end }}
{{- end -}}

{{- define "binnacle.image" -}}
{{- $repository := .Values.image.repository -}}
{{- with (.Values.global).imageRegistry -}}
  {{- $repository = print (trimSuffix "/" .) "/" (regexReplaceAll "^(localhost|[^/]*[.:][^/]*)/" $repository "") -}}
{{- end -}}
{{ $repository }}:{{ .Values.image.tag | default (print .Chart.AppVersion "-nonroot") }}
{{- end -}}

{{/* OpenShift assigns the ids itself, and rejects those of the image. In a subchart, Helm can pass a null on. */}}
{{- define "binnacle.podSecurityContext" -}}
{{- $mode := (((.Values.global).compatibility).openshift).adaptSecurityContext | default "auto" -}}
{{- $adapts := and (eq $mode "auto") (.Capabilities.APIVersions.Has "security.openshift.io/v1") -}}
{{- $context := dict -}}
{{- range $key, $value := .Values.podSecurityContext -}}
  {{- $isId := has $key (list "runAsUser" "runAsGroup" "fsGroup") -}}
  {{- $isAssigned := and $isId (or (eq $mode "force") (and $adapts (eq (toJson $value) "65532"))) -}}
  {{- if not (or $isAssigned (kindIs "invalid" $value)) }}{{ $_ := set $context $key $value }}{{ end -}}
{{- end -}}
{{- dig "enabled" true $context | ternary (omit $context "enabled") dict | toJson -}}
{{- end -}}
