{{- if eq .Values.autoscaling.kind "hpa" }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "stormglass.metadata" . | nindent 2 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "stormglass.name" . }}
  minReplicas: {{ .Values.autoscaling.min }}
  maxReplicas: {{ .Values.autoscaling.max }}
  behavior:
    {{- include "stormglass.scalingBehavior" . | nindent 4 }}
  metrics:
    # `wanted` ÷ a target of 1 for each pod is the number of pods.
    - type: External
      external:
        metric:
          name: stormglass_machines_wanted
          selector:
            matchLabels:
              job: {{ include "stormglass.name" . }}
        target:
          type: AverageValue
          averageValue: '1'
{{- end }}
