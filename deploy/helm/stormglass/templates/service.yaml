apiVersion: v1
kind: Service
metadata:
  {{- include "stormglass.metadata" . | nindent 2 }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "stormglass.selector" . | nindent 4 }}
  ports:
    - { name: http, port: 4600, targetPort: http }
    - { name: endpoints, port: 4601, targetPort: endpoints }
