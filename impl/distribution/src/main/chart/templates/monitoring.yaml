{{- if .Values.monitoring.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "binnacle.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ include "binnacle.labelsWith" (list . .Values.monitoring.labels) }}
spec:
  selector:
    matchLabels: {{- include "binnacle.selector" . | nindent 6 }}
  podMetricsEndpoints: [{port: metrics}]
{{- end }}
{{- if .Values.monitoring.alertRules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "binnacle.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ include "binnacle.labelsWith" (list . .Values.monitoring.labels) }}
spec: {{- .Files.Get "prometheus-alerts.yml" | nindent 2 }}
{{- end }}
