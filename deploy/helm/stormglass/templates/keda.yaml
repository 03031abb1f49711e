{{- if eq .Values.autoscaling.kind "keda" }}
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  {{- include "stormglass.metadata" . | nindent 2 }}
spec:
  secretTargetRef:
    - parameter: token
      name: {{ include "stormglass.secret" . | quote }}
      key: STORMGLASS_TOKEN
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  {{- include "stormglass.metadata" . | nindent 2 }}
spec:
  scaleTargetRef:
    name: {{ include "stormglass.name" . }}
  minReplicaCount: {{ .Values.autoscaling.min }}
  maxReplicaCount: {{ .Values.autoscaling.max }}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        {{- include "stormglass.scalingBehavior" . | nindent 8 }}
  triggers:
    # `wanted` ÷ a target of 1 for each pod is the number of pods.
    - type: metrics-api
      metricType: AverageValue
      metadata:
        url: http://{{ include "stormglass.name" . }}.{{ .Release.Namespace }}.svc:4600/api/v1/cluster/scaling
        valueLocation: wanted
        targetValue: '1'
        authMode: bearer
      authenticationRef:
        name: {{ include "stormglass.name" . }}
{{- end }}
