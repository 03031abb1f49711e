{{- if .Values.engine.url }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "stormglass.metadata" . | nindent 2 }}
stringData:
  ENGINE: {{ .Values.engine.url | quote }}
  STORMGLASS_TOKEN: {{ required "Set token beside engine.url: machines that others can reach need one." .Values.token | quote }}
  {{- with .Values.secretsKey }}
  SECRETS_KEY: {{ . | quote }}
  {{- end }}
{{- else if or .Values.token .Values.secretsKey }}
{{- fail "token and secretsKey count only beside engine.url. Otherwise put them into existingSecret." }}
{{- end }}
