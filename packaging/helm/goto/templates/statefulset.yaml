{{- include "goto.validate" . }}
{{- $name := include "goto.name" . }}
{{- $secrets := include "goto.serverSecrets" . }}
{{- $replica := .Values.replica }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "goto.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-admin
  # Servers do not depend on each other, so they can start together. An upgrade still replaces one at a time.
  # A pod is replaced only after it has stopped, which a replica relies on.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "goto.serverSelector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "goto.serverSelector" . | nindent 8 }}
      annotations:
        # Restarts the servers when the value of a secret changes, because they read it only at startup.
        checksum/secret: {{ include "goto.secretData" $secrets | sha256sum | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- include "goto.podFields" . | nindent 6 }}
      # Covers 5 seconds for preStop, 10 for the shutdown, and 20 for the last upload to a replica.
      terminationGracePeriodSeconds: 45
      {{- if or .Values.serviceAccount.name .Values.serviceAccount.annotations }}
      serviceAccountName: {{ .Values.serviceAccount.name | default $name | quote }}
      {{- end }}
      {{- if .Values.affinity }}
      affinity: {{- toYaml .Values.affinity | nindent 8 }}
      {{- else if .Values.cassandra.hosts }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "goto.serverSelector" . | nindent 20 }}
      {{- end }}
      containers:
        - name: goto
          {{- include "goto.containerFields" . | nindent 10 }}
          args: [serve]
          {{- with $replica.credentialsSecret }}
          envFrom:
            - secretRef: {name: {{ quote . }}}
          {{- end }}
          env:
            # The root of a volume belongs to root and may be writable by anyone. Goto creates a private directory.
            - name: GOTO_FILE
              value: /data/goto
            {{- $heap := empty .Values.heapMiB | ternary "" (printf "-Xmx%sm" (include "goto.heapMiB" .)) }}
            {{- $hasAdminSecret := include "goto.isSet" .Values.adminSecret }}
            {{- $hasClientSecret := include "goto.isSet" .Values.oidcClientSecret }}
            {{- include "goto.env" (dict
              "http" ":3000"
              "admin" ":3001"
              "host" .Values.host
              "trust-proxy" (join "," .Values.trustProxy)
              "store" (include "goto.store" .)
              "redirect-only" (ternary "true" "" .Values.redirectOnly)
              "admin-secret-file" (and $hasAdminSecret "/etc/goto/admin-secret")
              "oidc-client-secret-file" (and $hasClientSecret "/etc/goto/oidc-client-secret")
              "java-opts" (print $heap " " (include "goto.trustStoreOptions" .) | trim)) | indent 12 }}
            {{- if $replica.url }}
            {{- include "goto.env" (dict
              "replica" $replica.url
              "replica-endpoint" $replica.endpoint
              "replica-days" $replica.days
              "replica-key" (and (include "goto.isSet" $replica.encryptionKey) "/etc/goto/replica-key")) | indent 12 }}
            {{- end }}
            {{- with .Values.settings }}{{ include "goto.env" . | indent 12 }}{{ end }}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: http, containerPort: 3000}
            - {name: admin, containerPort: 3001}
          # The admin listener opens last, and still responds when the public one has reached its connection limit.
          startupProbe:
            httpGet: {path: /-/health/live, port: admin}
            periodSeconds: 2
            timeoutSeconds: 2
            {{- $restoreSeconds := empty $replica.url | ternary 0 $replica.restoreTimeoutSeconds }}
            failureThreshold: {{ div (add .Values.startupTimeoutSeconds $restoreSeconds) 2 }}
          # /-/health would not do: it fails after a takeover of the replica, which a restart does not fix.
          livenessProbe:
            httpGet: {path: /-/health/live, port: admin}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /-/health/ready, port: admin}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            # Keeps serving until proxies have learned that the pod is stopping.
            preStop:
              exec:
                command: [sleep, "5"]
          {{- $limit := dict "limits" (dict "memory" (include "goto.memoryLimit" .)) }}
          resources: {{- merge $limit (.Values.resources | default dict) | toYaml | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            {{- if $secrets }}
            - {name: secrets, mountPath: /etc/goto, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if $secrets }}
        {{- include "goto.secretVolume" (dict "secrets" $secrets "name" (print $name "-values")) | nindent 8 }}
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size | quote }}
