# No StatefulSet: a machine gets its id from the cluster, and keeps nothing on its disk.
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "stormglass.metadata" . | nindent 2 }}
spec:
  {{- if eq .Values.autoscaling.kind "none" }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels:
      {{- include "stormglass.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "stormglass.labels" . | nindent 8 }}
      annotations:
        {{- /* A changed Secret of the chart replaces the machines. */}}
        checksum/secret: {{ include (print .Template.BasePath "/secret.yaml") . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      # A Service called `cluster` or `endpoints` would otherwise set CLUSTER_PORT or ENDPOINTS_PORT.
      enableServiceLinks: false
      # 5 s for the Service to drop the pod, 25 s for its runs, and 8 s for closing.
      terminationGracePeriodSeconds: 50
      {{- if eq (toString .Values.hostUsers) "false" }}
      hostUsers: false
      {{- else if eq (toString .Values.procMount) "Unmasked" }}
      {{- fail "procMount: Unmasked needs hostUsers: false." }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          {{- toYaml .Values.seccompProfile | nindent 10 }}
        {{- with .Values.appArmorProfile }}
        appArmorProfile:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . | quote }}
        {{- end }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "stormglass.selector" . | nindent 14 }}
      containers:
        - name: stormglass
          {{- if kindIs "float64" .Values.image.tag }}
          {{- fail "Put image.tag in quotes. YAML has read it as a number, and 1.10 would become 1.1." }}
          {{- end }}
          image: {{ printf "%s:%v" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - { name: http, containerPort: 4600 }
            - { name: endpoints, containerPort: 4601 }
            - { name: links, containerPort: 4700 }
          env:
            {{- range $key := list "ENGINE" "STORMGLASS_TOKEN" "SECRETS_KEY" }}
            - name: {{ $key }}
              valueFrom:
                secretKeyRef:
                  name: {{ include "stormglass.secret" $ | quote }}
                  key: {{ $key }}
                  optional: {{ eq $key "SECRETS_KEY" }}
            {{- end }}
            - name: CLUSTER_HOST
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
            {{- if eq (toString .Values.jail) "required" }}
            - { name: JAIL, value: required }
            {{- end }}
            {{- with .Values.machineLabels }}
            - name: LABELS
              value: {{ join "," . | quote }}
            {{- end }}
            {{- /* `helm upgrade --reuse-values` has no default for a newer key. */}}
            {{- $route := .Values.httpRoute | default dict }}
            {{- with .Values.ingress }}
            {{- if and .enabled .endpointsHost (not (hasKey $.Values.env "ENDPOINTS_URL")) }}
            - name: ENDPOINTS_URL
              value: {{ printf "%s://%s" (.tlsSecret | empty | ternary "http" "https") .endpointsHost | quote }}
            {{- else if and $route.enabled $route.endpointsHost (not (hasKey $.Values.env "ENDPOINTS_URL")) }}
            - name: ENDPOINTS_URL
              value: {{ printf "%s://%s" $route.scheme $route.endpointsHost | quote }}
            {{- end }}
            {{- end }}
            {{- range $name, $value := .Values.env }}
            - name: {{ $name | quote }}
              value: {{ $value | quote }}
            {{- end }}
          # A machine that waits for its engine is not ready, but a restart would only cost its warm caches.
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [sleep, '5']
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            {{- if eq (toString .Values.procMount) "Unmasked" }}
            procMount: Unmasked
            {{- end }}
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: scratch, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            # npm keeps its cache here.
            - { name: home, mountPath: /home/node }
            {{- if .Values.engine.caSecret }}
            - { name: engine-ca, mountPath: /etc/stormglass, readOnly: true }
            {{- end }}
      volumes:
        - name: scratch
          {{- if .Values.scratchSize }}
          emptyDir: { sizeLimit: {{ .Values.scratchSize | quote }} }
          {{- else }}
          emptyDir: {}
          {{- end }}
        - name: tmp
          emptyDir: {}
        - name: home
          emptyDir: {}
        {{- with .Values.engine.caSecret }}
        - name: engine-ca
          secret:
            secretName: {{ . | quote }}
            items:
              - { key: ca.crt, path: ca.crt }
        {{- end }}
