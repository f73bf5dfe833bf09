apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "binnacle.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "binnacle.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "binnacle.selector" . | nindent 6 }}
