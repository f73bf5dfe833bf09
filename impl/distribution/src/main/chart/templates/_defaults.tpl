{{/*
Where the values say nothing, a new cluster gets a "login" with a generated password, and "peer-tls". An existing one
keeps what it has: the record names the defaults that it got. This prints those that apply, as a list. Each lookup is a
request, so the result is kept in .Release.
*/}}
{{- define "binnacle.defaults" -}}
{{- $key := print "binnacleDefaultsOf-" (include "binnacle.name" .) -}}
{{- if not (hasKey .Release $key) -}}
  {{- $granted := list "login" "peer-tls" -}}
  {{- if not (include "binnacle.seesCluster" .) -}}
    {{- $granted = list -}}
  {{- else if or (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "binnacle.name" .))
        (include "binnacle.ownClaims" .) -}}
    {{- $record := lookup "v1" "ConfigMap" .Release.Namespace (include "binnacle.recordName" .) -}}
    {{- $granted = dig "metadata" "annotations" "binnacle.dev/defaults" "" $record | splitList "," -}}
  {{- end -}}
  {{- $applied := list -}}
  {{- range include "binnacle.undecided" . | fromYamlArray -}}
    {{- if has . $granted }}{{ $applied = append $applied . }}{{ end -}}
  {{- end -}}
  {{- $_ := set .Release $key $applied -}}
{{- end -}}
{{- get .Release $key | toJson -}}
{{- end -}}

{{/* The protections about which the values say nothing, as a list. */}}
{{- define "binnacle.undecided" -}}
{{- $flags := merge (include "binnacle.variableFlags" . | fromYaml) (.Values.flags | default dict) -}}
{{- $hasOwnLogin := pick $flags "root-password" "root-password-file" "client-cert-auth" "trusted-ca-file" -}}
{{- if not (or (kindIs "bool" .Values.auth.enabled) .Values.auth.rootPassword .Values.auth.existingSecret
      .Values.tls.requireClientCertificate $hasOwnLogin) }}
- login
{{- end }}
{{- if not (or (kindIs "bool" .Values.tls.enabled) (kindIs "bool" (.Values.tls.peer).enabled)) }}
- peer-tls
{{- end }}
{{- end -}}

{{/*
Empty without a cluster, as under Argo CD: every lookup is then empty, so what exists looks absent. With one, even a
list without items is not empty. These two lookups need no right that the chart does not use.
*/}}
{{- define "binnacle.seesCluster" -}}
{{- if or (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "binnacle.name" .))
      (lookup "apps/v1" "StatefulSet" .Release.Namespace "") }}true{{ end -}}
{{- end -}}

{{/* Without a cluster, the chart can neither tell a new installation from an old one, nor keep what it generates. */}}
{{- define "binnacle.checkDecisions" -}}
{{- $undecided := include "binnacle.undecided" . | fromYamlArray -}}
{{- if (.Values.networkPolicy).enabled }}{{ $undecided = without $undecided "peer-tls" }}{{ end -}}
{{- if and $undecided .Release.IsInstall (not (include "binnacle.seesCluster" .)) -}}
  {{- fail (include "binnacle.waysToProtection" $undecided) -}}
{{- end -}}
{{- end -}}

{{- define "binnacle.waysToProtection" -}}
the chart cannot see the cluster here, so it generates no secrets, and every pod could change the data. Use helm install, or add these values:
{{- if has "login" . }}
- For the clients: auth.existingSecret, a Secret with the password of root. A cluster that runs without a login keeps that with auth.enabled=false.
{{- end }}
{{- if has "peer-tls" . }}
- For the peer port: tls.peer.enabled=true with tls.peer.existingSecret, or networkPolicy.enabled=true if your network enforces policies. A cluster that runs without TLS keeps that with tls.enabled=false.
{{- end }}
{{- end -}}

{{/* Not empty if the chart makes up the password of root. */}}
{{- define "binnacle.generatesPassword" -}}
{{- if not (or .Values.auth.rootPassword .Values.auth.existingSecret) -}}
  {{- if or .Values.auth.enabled (has "login" (include "binnacle.defaults" . | fromJsonArray)) }}true{{ end -}}
{{- end -}}
{{- end -}}
