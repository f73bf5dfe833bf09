apiVersion: v1
kind: Service
metadata:
  name: {{ include "binnacle.clientService" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "binnacle.labels" . | nindent 4 }}
spec:
  selector: {{- include "binnacle.selector" . | nindent 4 }}
  ports: [{name: client, port: 2379}]
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "binnacle.peerService" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "binnacle.labels" . | nindent 4 }}
spec:
  selector: {{- include "binnacle.selector" . | nindent 4 }}
  clusterIP: None
  publishNotReadyAddresses: true # members must find each other before they are ready
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
