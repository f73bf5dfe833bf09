{{- define "binnacle.name" -}}
{{- $ofRelease := contains "binnacle" .Release.Name | ternary .Release.Name (print .Release.Name "-binnacle") -}}
{{- .Values.fullnameOverride | default $ofRelease | replace "." "-" | trunc 52 | trimSuffix "-" -}}
{{- end -}}

{{- define "binnacle.clientService" -}}
{{- .Values.clientServiceName | default (include "binnacle.name" .) -}}
{{- end -}}

{{- define "binnacle.peerService" -}}
{{- .Values.peerServiceName | default (print (include "binnacle.name" .) "-peers") -}}
{{- end -}}

{{- define "binnacle.peerDomain" -}}
{{ include "binnacle.peerService" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{- define "binnacle.scheme" -}}
{{- .Values.tls.enabled | ternary "https" "http" -}}
{{- end -}}

{{/* With POD in place of the name of the pod. */}}
{{- define "binnacle.peerUrl" -}}
{{ include "binnacle.scheme" . }}://POD.{{ include "binnacle.peerDomain" . }}:2380
{{- end -}}

{{- define "binnacle.initialCluster" -}}
{{- range $i := until (int .Values.members) -}}
{{- $pod := printf "%s-%d" (include "binnacle.name" $) $i -}}
{{ if $i }},{{ end }}{{ $pod }}={{ include "binnacle.peerUrl" $ | replace "POD" $pod }}
{{- end -}}
{{- end -}}

{{- define "binnacle.selector" -}}
app.kubernetes.io/name: binnacle
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "binnacle.labels" -}}
{{ include "binnacle.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}
