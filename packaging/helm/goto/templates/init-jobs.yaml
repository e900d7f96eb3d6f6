{{- /* Creates or upgrades the keyspace before new servers start. */}}
{{- if include "goto.runsInit" . }}
{{- $name := include "goto.name" . }}
{{- $secrets := include "goto.cassandraSecrets" . }}
{{- with include "goto.secretData" $secrets }}
# Helm runs the job before it creates or updates the servers' Secret, so the job needs its own copy.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-init
  labels: {{- include "goto.labels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
data: {{- indent 2 . }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-init
  labels: {{- include "goto.labels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 3
  # Keeps the log for a day.
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        {{- include "goto.labels" $ | nindent 8 }}
        app.kubernetes.io/component: init
    spec:
      {{- include "goto.podFields" $ | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: init
          {{- include "goto.containerFields" $ | nindent 10 }}
          args: [cluster, init]
          env:
            {{- include "goto.env" (dict
              "store" (include "goto.store" $)
              "case-insensitive" (get ($.Values.settings | default dict) "case-insensitive")
              "sync" (empty $.Values.cassandra.init.acceptPeriodicSync | ternary "" "never")
              "java-opts" (include "goto.trustStoreOptions" $)) | indent 12 }}
          # A command has a heap of 128 MiB.
          resources:
            requests: {cpu: 250m}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if $secrets }}
            - {name: secrets, mountPath: /etc/goto, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if $secrets }}
        {{- include "goto.secretVolume" (dict "secrets" $secrets "name" (print $name "-init")) | nindent 8 }}
        {{- end }}
{{- end }}
