{{/* The fields that the pods of the servers and the job have in common. */}}
{{- define "goto.podFields" -}}
# Service links define variables such as GOTO_PORT, which Goto would take for its own settings.
enableServiceLinks: false
automountServiceAccountToken: false
{{- range $field, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" }}
{{- if $value }}
{{ $field }}: {{- toYaml $value | nindent 2 }}
{{- end }}
{{- end }}
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- end }}

{{- define "goto.containerFields" -}}
image: "{{ .Values.image.repository }}:{{ include "goto.text" (.Values.image.tag | default .Chart.AppVersion) }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
{{- end }}

{{/* Formats a string or an integer. Helm reads numbers as floats, and would print 31536000 as 3.1536e+07. */}}
{{- define "goto.text" -}}
{{- kindIs "string" . | ternary . (int64 .) -}}
{{- end }}

{{/* The environment variables for a map of settings. */}}
{{- define "goto.env" -}}
{{- range $name, $value := . }}
{{- with include "goto.text" $value }}
- name: GOTO_{{ $name | upper | replace "-" "_" }}
  value: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}

{{/* The cluster URL, or nothing for a single server. */}}
{{- define "goto.store" -}}
{{- with .Values.cassandra }}
{{- if .hosts }}
{{- $query := list }}
{{- range $name, $value := dict "dc" .datacenter "timeout" .timeout "tls" .tls "user" .user }}
{{- if $value }}
{{- $query = append $query (printf "%s=%s" $name (urlquery $value)) }}
{{- end }}
{{- end }}
{{- if include "goto.isSet" .password }}
{{- $query = append $query "password-file=/etc/goto/cassandra-password" }}
{{- end -}}
cassandra://{{ join "," .hosts }}/{{ .keyspace }}{{ with $query }}?{{ join "&" . }}{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "goto.trustStoreOptions" -}}
{{- with .Values.cassandra.trustStore }}
{{- if include "goto.isSet" . -}}
-Djavax.net.ssl.trustStore=/etc/goto/cassandra-truststore
{{- with .password }} -Djavax.net.ssl.trustStorePassword={{ . }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
