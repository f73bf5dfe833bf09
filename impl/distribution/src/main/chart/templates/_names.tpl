{{/* The alias of a subchart is no part of its name, because the claims of existing installations do not have it. */}}
{{- define "binnacle.name" -}}
{{- $app := .Values.nameOverride | default "binnacle" -}}
{{- $ofRelease := contains $app .Release.Name | ternary .Release.Name (print .Release.Name "-" $app) -}}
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

{{/* The name of the claims, without the number of the pod. */}}
{{- define "binnacle.claims" -}}
{{ .Values.persistence.volumeName }}-{{ include "binnacle.name" . }}
{{- end -}}

{{- define "binnacle.serviceAccount" -}}
{{- with .Values.serviceAccount -}}
  {{- if .name }}{{ .name }}{{ else if .create }}{{ include "binnacle.name" $ }}{{ end -}}
{{- end -}}
{{- end -}}

{{/* Empty without a password. */}}
{{- define "binnacle.rootSecret" -}}
{{- if or .Values.auth.rootPassword (include "binnacle.generatesPassword" .) }}{{ include "binnacle.name" . }}-root{{ end -}}
{{- with .Values.auth.existingSecret }}{{ . }}{{ end -}}
{{- end -}}

{{- define "binnacle.scheme" -}}
http{{ if (include "binnacle.tls" . | fromYaml).client }}s{{ end }}
{{- end -}}

{{- define "binnacle.peerScheme" -}}
http{{ if (include "binnacle.tls" . | fromYaml).peer }}s{{ end }}
{{- end -}}

{{/* With POD in place of the name of the pod. */}}
{{- define "binnacle.peerUrl" -}}
{{ include "binnacle.peerScheme" . }}://POD.{{ include "binnacle.peerDomain" . }}:2380
{{- end -}}

{{- define "binnacle.initialCluster" -}}
{{- range $i := until (int .Values.members) -}}
{{- $pod := printf "%s-%d" (include "binnacle.name" $) $i -}}
{{ if $i }},{{ end }}{{ $pod }}={{ include "binnacle.peerUrl" $ | replace "POD" $pod }}
{{- end -}}
{{- end -}}

{{/* The selector of the StatefulSet, which cannot change. It tells its pods from those of a copy by their names. */}}
{{- define "binnacle.baseSelector" -}}
app.kubernetes.io/name: {{ .Values.nameOverride | default "binnacle" | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "binnacle.selector" -}}
{{ include "binnacle.baseSelector" . }}
binnacle.dev/cluster: {{ include "binnacle.name" . | quote }}
{{- end -}}

{{- define "binnacle.labels" -}}
{{ include "binnacle.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | replace "+" "_" | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{/* Takes a list of the chart and further labels, which may be nil. */}}
{{- define "binnacle.labelsWith" -}}
{{- $labels := include "binnacle.labels" (first .) | fromYaml -}}
{{- range $key, $value := last . }}{{ $_ := set $labels $key $value }}{{ end -}}
{{- toJson $labels -}}
{{- end -}}
