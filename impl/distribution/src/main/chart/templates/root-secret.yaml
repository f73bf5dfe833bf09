{{- $password := .Values.auth.rootPassword }}
{{- $name := print (include "binnacle.name" .) "-root" }}
{{- if include "binnacle.generatesPassword" . }}
  {{- $password = lookup "v1" "Secret" .Release.Namespace $name | dig "data" .Values.auth.existingSecretKey "" | b64dec }}
  {{- if and (not $password) (contains "/" (include "binnacle.recordedPassword" .)) }}
    {{- fail (print "the Secret " $name " lacks the password of root under the key " .Values.auth.existingSecretKey
          ", and a new one would not fit the data. Put it there, or name its Secret in auth.existingSecret") }}
  {{- else if not (include "binnacle.seesCluster" .) }}
    {{- fail (include "binnacle.waysToProtection" (list "login")) }}
  {{- end }}
  {{- $password = $password | default (randAlphaNum 32) }}
{{- end }}
{{- if $password }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "binnacle.labels" . | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep} # as the volumes are, which have this password
data:
  {{ quote .Values.auth.existingSecretKey }}: {{ b64enc $password | quote }}
{{- end }}
