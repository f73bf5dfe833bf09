{{/* Refuses values that contradict each other, or that could split or empty the cluster. */}}
{{- define "binnacle.checkValues" -}}
{{- $flags := keys (.Values.flags | default dict) -}}
{{- range .Values.env -}}
  {{- if hasPrefix "ETCD_" .name -}}
    {{- $flags = append $flags (trimPrefix "ETCD_" .name | lower | replace "_" "-") -}}
  {{- end -}}
{{- end -}}
{{- range $flags -}}
  {{- if regexMatch "^(force-new-cluster|config-file|name|(data|wal)-dir|initial-(cluster|advertise|restore).*)$" . -}}
    {{- fail (print "the flag " . " cannot be set: every member would get it, which could split or empty the cluster") -}}
  {{- end -}}
{{- end -}}
{{- $usesClaim := or (hasPrefix "file:" .Values.backup.url) (regexMatch "^(file:|/)" .Values.restore) -}}
{{- if and $usesClaim (not .Values.backup.existingClaim) -}}
  {{- fail "a backup in /backup needs backup.existingClaim" -}}
{{- end -}}
{{- if and (or .Values.tls.existingSecret .Values.tls.requireClientCertificate) (not .Values.tls.enabled) -}}
  {{- fail "tls.existingSecret and tls.requireClientCertificate need tls.enabled" -}}
{{- end -}}
{{- if and .Values.auth.rootPassword .Values.auth.existingSecret -}}
  {{- fail "give either auth.rootPassword or auth.existingSecret" -}}
{{- end -}}
{{- if eq (include "binnacle.clientService" .) (include "binnacle.peerService" .) -}}
  {{- fail "the two Services have the same name; set clientServiceName" -}}
{{- end -}}
{{- end -}}

{{/*
What an upgrade must not change. These annotations are in the template of the claims, which Kubernetes keeps
immutable. So the change also fails under tools that render the chart without access to the cluster.
*/}}
{{- define "binnacle.fixed" -}}
binnacle.dev/members: {{ .Values.members | quote }}
binnacle.dev/peer-url: {{ include "binnacle.peerUrl" . | quote }}
binnacle.dev/directory: {{ .Values.persistence.directory | quote }}
{{- end -}}

{{- define "binnacle.checkUpgrade" -}}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "binnacle.name" .) -}}
{{- range $claim := dig "spec" "volumeClaimTemplates" list $installed -}}
  {{- range $key, $wanted := include "binnacle.fixed" $ | fromYaml -}}
    {{- $present := dig "metadata" "annotations" $key $wanted $claim -}}
    {{- if and (ne $present $wanted) (eq $key "binnacle.dev/members") -}}
      {{- fail (include "binnacle.stepsToResize" (dict "chart" $ "from" (int $present) "to" (int $wanted))) -}}
    {{- else if ne $present $wanted -}}
      {{- fail (printf "%s cannot change from %s to %s. Keep the former values, or restore a backup into a new release"
            (base $key) $present $wanted) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "binnacle.stepsToResize" -}}
{{- $name := include "binnacle.name" .chart -}}
the cluster has {{ .from }} members, and changing the number of pods does not make that {{ .to }}. These steps are safe:
{{- range untilStep .to .from 1 }}
  etcdctl member remove ID    # of {{ $name }}-{{ . }}, while all members are ready
{{- end }}
  kubectl --namespace {{ .chart.Release.Namespace }} delete statefulset {{ $name }} --cascade=orphan    # the pods keep running
  helm upgrade ...    # this command again, without --wait
{{- range untilStep .from .to 1 }}
{{- $pod := printf "%s-%d" $name . }}
  etcdctl member add {{ $pod }} --learner --peer-urls {{ include "binnacle.peerUrl" $.chart | replace "POD" $pod }}
  etcdctl member promote ID    # repeat it until {{ $pod }} has caught up
{{- end }}
{{- end -}}
