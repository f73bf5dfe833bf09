{{- if .Values.auth.rootPassword }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "binnacle.name" . }}-root
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "binnacle.labels" . | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep} # as the volumes are, which have this password
data:
  {{ quote .Values.auth.existingSecretKey }}: {{ b64enc .Values.auth.rootPassword | quote }}
{{- end }}
