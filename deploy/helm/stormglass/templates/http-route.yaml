{{- with .Values.httpRoute }}
{{- if .enabled }}
{{- if eq .host .endpointsHost }}
{{- fail "Set httpRoute.host, httpRoute.endpointsHost, or both to different names." }}
{{- end }}
{{- if not .parentRefs }}
{{- fail "Name a Gateway in httpRoute.parentRefs." }}
{{- end }}
{{- range $route := list (list "http" .host 4600) (list "endpoints" .endpointsHost 4601) }}
{{- if index $route 1 }}
{{- $metadata := include "stormglass.metadata" $ | fromYaml }}
{{- $_ := set $metadata "name" (printf "%s-%s" $metadata.name (index $route 0)) }}
{{- with $.Values.httpRoute.annotations }}
{{- $_ := set $metadata "annotations" . }}
{{- end }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  parentRefs:
    {{- toYaml $.Values.httpRoute.parentRefs | nindent 4 }}
  hostnames: [{{ index $route 1 | quote }}]
  rules:
    - backendRefs:
        - { name: {{ include "stormglass.name" $ }}, port: {{ index $route 2 }} }
      {{- with $.Values.httpRoute.timeout }}
      timeouts: { request: {{ . | quote }} }
      {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
