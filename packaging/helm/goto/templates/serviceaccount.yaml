{{- with .Values.serviceAccount.annotations }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "goto.name" $ }}
  labels: {{- include "goto.labels" $ | nindent 4 }}
  annotations: {{- toYaml . | nindent 4 }}
{{- end }}
