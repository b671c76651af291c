{{- include "aegis.cleanValues" . }}
{{- define "aegis.backupPod" -}}
{{- $follows := .Values.backup.follow | default false -}}
template:
  metadata: {{- include "aegis.podMetadata" (list $ "backup") | nindent 4 }}
  spec:
    {{- include "aegis.pod" . | nindent 4 }}
    restartPolicy: {{ ternary "Always" "Never" $follows }}
    containers:
      - name: backup
        image: {{ with .Values.backup.image }}{{ quote . }}{{ else }}{{ include "aegis.image" . }}{{ end }}
        {{- include "aegis.container" . | nindent 8 }}
        command: [aegis, snapshot, {{ ternary "follow" "save" $follows }}, --into, /var/lib/aegis]
        args: {{ toJson .Values.backup.args }}
        env: {{- include "aegis.clientEnv" . | nindent 10 }}
        resources: {{ toJson .Values.backup.resources }}
        volumeMounts:
          - {name: data, mountPath: /var/lib/aegis}
          {{- include "aegis.clientMounts" . | nindent 10 }}
    volumes:
      - {name: data, persistentVolumeClaim: {claimName: {{ include "aegis.name" . }}-backup}}
      {{- include "aegis.clientVolumes" (list . "backup") | nindent 6 }}
{{- end }}
{{- define "aegis.backupJob" -}}
backoffLimit: 3
# A job that never starts would keep all later ones from running.
activeDeadlineSeconds: 21600
{{ include "aegis.backupPod" . }}
{{- end }}
{{- if .Values.backup.enabled }}
{{ include "aegis.volume" (list . "backup") }}
{{- end }}
{{- if and .Values.backup.enabled .Values.backup.follow }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "aegis.metadata" (list $ "backup" "backup") | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {{ include "aegis.selector" (list $ "backup") }}}
  {{- include "aegis.backupPod" . | nindent 2 }}
{{- else if .Values.backup.enabled }}
{{- $job := include "aegis.backupJob" . }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "aegis.metadata" (list $ "backup" "backup") | nindent 2 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec: {{- $job | nindent 6 }}
---
# A backup at once binds the volume, and tries the token. A Job cannot change, so its name follows its content.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "aegis.metadata" (list $ "backup" (sha256sum $job | trunc 8 | printf "backup-%s")) | nindent 2 }}
spec: {{- $job | nindent 2 }}
{{- end }}
{{- if .Values.backup.browse }}
---
apiVersion: v1
kind: Pod
metadata:
  {{- include "aegis.metadata" (list $ "backup" "backups" .Values.podLabels) | nindent 2 }}
  annotations: {{ toJson .Values.podAnnotations }}
spec:
  {{- include "aegis.pod" . | nindent 2 }}
  terminationGracePeriodSeconds: 1
  containers:
    - name: files
      image: {{ include "aegis.image" . }}
      {{- include "aegis.container" . | nindent 6 }}
      command: [sleep, infinity]
      resources: {{ toJson .Values.backup.resources }}
      volumeMounts: [{name: data, mountPath: /var/lib/aegis, readOnly: true}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: {{ include "aegis.name" . }}-backup}}]
{{- end }}
