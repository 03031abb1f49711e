{{- with .Values.ingress }}
{{- if .enabled }}
{{- if eq .host .endpointsHost }}
{{- fail "Set ingress.host, ingress.endpointsHost, or both to different names." }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "stormglass.metadata" $ | nindent 2 }}
  {{- with .annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- if .tlsSecret }}
  tls:
    - secretName: {{ .tlsSecret | quote }}
      hosts: {{ list .host .endpointsHost | compact | toJson }}
  {{- end }}
  rules:
    {{- range $port, $host := dict "http" .host "endpoints" .endpointsHost }}
    {{- if $host }}
    - host: {{ $host | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "stormglass.name" $ }}
                port: { name: {{ $port }} }
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
