{{- define "stormglass.name" -}}
{{- if contains .Chart.Name .Release.Name -}}
{{ .Release.Name | trunc 53 | trimSuffix "-" }}
{{- else -}}
{{ printf "%s-%s" .Release.Name .Chart.Name | trunc 53 | trimSuffix "-" }}
{{- end -}}
{{- end }}

{{- define "stormglass.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "stormglass.labels" -}}
{{ include "stormglass.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "stormglass.metadata" -}}
name: {{ include "stormglass.name" . }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "stormglass.labels" . | nindent 2 }}
{{- end }}

{{- define "stormglass.secret" -}}
{{- if .Values.engine.url -}}
{{ include "stormglass.name" . }}
{{- else -}}
{{ required "Set existingSecret, or engine.url and token." .Values.existingSecret }}
{{- end -}}
{{- end }}

{{/* The cluster's policy has smoothed `wanted` already, so the autoscaler adds no window of its own. */}}
{{- define "stormglass.scalingBehavior" -}}
{{- if gt (int .Values.autoscaling.min) (int .Values.autoscaling.max) }}
{{- fail "autoscaling.min is above autoscaling.max." }}
{{- end }}
{{- /* By default Kubernetes ignores a change of up to a tenth. From 1.35 on, each autoscaler may say otherwise. */}}
{{- $exact := or .Values.autoscaling.hasTolerance (semverCompare ">=1.35.0-0" .Capabilities.KubeVersion.Version) -}}
scaleUp:
  {{- if $exact }}
  tolerance: '0'
  {{- end }}
  stabilizationWindowSeconds: 0
  policies:
    - { type: Pods, value: 32, periodSeconds: 15 }
scaleDown:
  {{- if $exact }}
  tolerance: '0'
  {{- end }}
  stabilizationWindowSeconds: 0
  policies:
    - { type: Pods, value: 1, periodSeconds: 60 }
{{- end }}
