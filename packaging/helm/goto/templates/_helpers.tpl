{{/*
The name of the release's resources. Kubernetes allows 52 characters for a StatefulSet, and 63 for a job or Service.
A longer name ends with a hash, so that it stays unique.
*/}}
{{- define "goto.name" -}}
{{- $name := contains "goto" .Release.Name | ternary .Release.Name (printf "%s-goto" .Release.Name) -}}
{{- if gt (len $name) 50 -}}
{{- $name = printf "%s-%s" (trunc 41 $name) (sha256sum $name | trunc 8) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "goto.labels" -}}
app.kubernetes.io/name: goto
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Selects the pods of the servers, but not that of the job. */}}
{{- define "goto.serverSelector" -}}
app.kubernetes.io/name: goto
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/component: server
{{- end }}

{{- define "goto.hostname" -}}
{{- (urlParse .Values.host).hostname | lower -}}
{{- end }}

{{/* Not empty if the release runs "goto cluster init". */}}
{{- define "goto.runsInit" -}}
{{- if and .Values.cassandra.hosts .Values.cassandra.init.enabled (not .Values.redirectOnly) }}true{{ end -}}
{{- end }}

{{- define "goto.heapMiB" -}}
{{- .Values.heapMiB | default (empty .Values.cassandra.hosts | ternary 128 512) | int -}}
{{- end }}

{{- define "goto.memoryLimit" -}}
{{- $resources := .Values.resources | default dict -}}
{{- $default := printf "%dMi" (add (include "goto.heapMiB" .) 512) -}}
{{- coalesce ($resources.limits).memory ($resources.requests).memory $default -}}
{{- end }}

{{/* Converts a quantity in Mi or Gi to a number of MiB. */}}
{{- define "goto.toMiB" -}}
{{- mulf (regexFind "[0-9.]+" .) (hasSuffix "Gi" . | ternary 1024 1) | int -}}
{{- end }}
