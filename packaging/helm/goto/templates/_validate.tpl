{{/* Rejects combinations of values that cannot work. A JSON schema could reject them too, but could not say why. */}}
{{- define "goto.validate" -}}
{{- $cassandra := .Values.cassandra }}
{{- $hasPassword := include "goto.isSet" $cassandra.password }}

{{- if $cassandra.hosts }}
  {{- if not (or .Values.redirectOnly (include "goto.isSet" .Values.adminSecret)) }}
    {{- fail (print "The servers of a cluster share one admin secret. Generate it with \"goto secrets new\", and set "
      "adminSecret.existingSecret or adminSecret.value.") }}
  {{- end }}
{{- else if gt (int .Values.replicas) 1 }}
  {{- fail (print "replicas is " .Values.replicas ", but servers can share links only through Cassandra. "
    "Set cassandra.hosts, or set replicas to 1.") }}
{{- else if .Values.redirectOnly }}
  {{- fail "redirectOnly serves the links of a cluster. Set cassandra.hosts." }}
{{- else if or $cassandra.user $cassandra.tls $cassandra.datacenter $cassandra.timeout }}
  {{- fail "The cassandra values have no effect without nodes. Set cassandra.hosts, or remove them." }}
{{- end }}

{{- with .Values.replica }}
  {{- if and .url $cassandra.hosts }}
    {{- fail "replica.url cannot be combined with cassandra.hosts. Back up a cluster with Cassandra's snapshots." }}
  {{- else if and (not .url) (or .endpoint .credentialsSecret (include "goto.isSet" .encryptionKey)) }}
    {{- fail "The replica values have no effect without a URL. Set replica.url, or remove them." }}
  {{- end }}
{{- end }}
{{- if and .Values.serviceAccount.name .Values.serviceAccount.annotations }}
  {{- fail "Set either serviceAccount.name or serviceAccount.annotations, but not both." }}
{{- end }}

{{- if and $hasPassword (not $cassandra.user) }}
  {{- fail "cassandra.password requires cassandra.user." }}
{{- end }}
{{- if and (include "goto.isSet" $cassandra.trustStore) (not $cassandra.tls) }}
  {{- fail "cassandra.trustStore has no effect without TLS. Set cassandra.tls to true." }}
{{- end }}
{{- if and (include "goto.isSet" .Values.oidcClientSecret) (hasKey (.Values.settings | default dict) "oidc-client-secret") }}
  {{- fail "Set oidcClientSecret or settings.oidc-client-secret, but not both." }}
{{- end }}
{{- $secrets := dict "adminSecret" .Values.adminSecret "oidcClientSecret" .Values.oidcClientSecret
  "cassandra.password" $cassandra.password "cassandra.trustStore" $cassandra.trustStore
  "replica.encryptionKey" .Values.replica.encryptionKey }}
{{- range $name, $secret := $secrets }}
  {{- if and $secret.value $secret.existingSecret }}
    {{- fail (printf "Set either %s.value or %s.existingSecret, but not both." $name $name) }}
  {{- end }}
{{- end }}

{{- $managed := dict "host" "host" "trust-proxy" "trustProxy" "store" "cassandra" "file" "persistence"
  "admin-secret" "adminSecret" "admin-secret-file" "adminSecret" "http" "service" "admin" "serviceMonitor"
  "https" "ingress" "https-redirect" "ingress" "acme" "ingress" "java-opts" "heapMiB" "redirect-only" "redirectOnly"
  "replica" "replica.url" "replica-endpoint" "replica.endpoint" "replica-days" "replica.days"
  "replica-key" "replica.encryptionKey" }}
{{- range $name, $value := .Values.settings }}
  {{- if hasKey $managed $name }}
    {{- fail (printf "settings.%s is managed by the chart. Use the value %q instead." $name (get $managed $name)) }}
  {{- end }}
  {{- if kindIs "bool" $value }}
    {{- fail (printf "settings.%s must be quoted (or set with --set-string), because YAML reads %s as a boolean."
      $name (ternary "on and true" "off and false" $value)) }}
  {{- end }}
{{- end }}

{{- $heap := include "goto.heapMiB" . | int }}
{{- $limit := include "goto.memoryLimit" . }}
{{- $needed := add $heap (empty $cassandra.hosts | ternary 128 256) }}
{{- if lt (include "goto.toMiB" $limit | int) $needed }}
  {{- fail (printf "The memory limit %s is too low for a heap of %d MiB. Set resources.limits.memory to at least %dMi."
    $limit $heap $needed) }}
{{- end }}

{{- if and .Values.ingress.enabled (regexMatch "^(localhost|[0-9.]+)$" (include "goto.hostname" .)) }}
  {{- fail (printf "An Ingress needs a public host name, but host is %q. Set it to a URL such as https://go.example."
    .Values.host) }}
{{- end }}
{{- end }}
