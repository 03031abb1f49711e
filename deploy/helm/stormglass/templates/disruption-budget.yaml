apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "stormglass.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "stormglass.selector" . | nindent 6 }}
