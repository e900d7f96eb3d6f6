{{/* Not empty if a secret in the values has a value or names an existing Secret. */}}
{{- define "goto.isSet" -}}
{{- if or .value .existingSecret }}true{{ end -}}
{{- end }}

{{/* The secrets that a connection to Cassandra needs, as a YAML map from the file name in /etc/goto to the secret. */}}
{{- define "goto.cassandraSecrets" -}}
{{- with .Values.cassandra }}
{{- if include "goto.isSet" .password }}
cassandra-password: {{ toJson .password }}
{{- end }}
{{- if include "goto.isSet" .trustStore }}
cassandra-truststore: {{ toJson .trustStore }}
{{- end }}
{{- end }}
{{- end }}

{{/* The secrets that a server needs, in the same format. */}}
{{- define "goto.serverSecrets" -}}
{{- include "goto.cassandraSecrets" . }}
{{- if include "goto.isSet" .Values.adminSecret }}
admin-secret: {{ toJson .Values.adminSecret }}
{{- end }}
{{- if include "goto.isSet" .Values.oidcClientSecret }}
oidc-client-secret: {{ toJson .Values.oidcClientSecret }}
{{- end }}
{{- if include "goto.isSet" .Values.replica.encryptionKey }}
replica-key: {{ toJson .Values.replica.encryptionKey }}
{{- end }}
{{- end }}

{{/* Takes such a map, and returns the data of a Secret for those secrets that have a value. */}}
{{- define "goto.secretData" -}}
{{- range $file, $secret := fromYaml . }}
{{- with $secret.value }}
{{ $file }}: {{ eq $file "cassandra-truststore" | ternary (nospace .) (b64enc .) | quote }}
{{- end }}
{{- end }}
{{- end }}

{{/* The volume for /etc/goto. Takes such a map ("secrets") and the name of the Secret with its values ("name"). */}}
{{- define "goto.secretVolume" -}}
- name: secrets
  projected:
    # The files belong to root and to the pod's fsGroup.
    defaultMode: 0440
    sources:
      {{- range $file, $secret := fromYaml .secrets }}
      - secret:
          name: {{ $secret.existingSecret | default $.name | quote }}
          items:
            - key: {{ empty $secret.existingSecret | ternary $file $secret.key | quote }}
              path: {{ $file }}
      {{- end }}
{{- end }}
