{{- $labels := include "aegis.labels" (list . "backup") }}
{{- if .Values.backup.enabled }}
{{ include "aegis.volume" (list . "backup") }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-backup
  labels: {{ $labels }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # A job that never starts would keep all later ones from running.
      activeDeadlineSeconds: 21600
      template:
        metadata: {labels: {{ $labels }}}
        spec:
          {{- include "aegis.pod" . | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: backup
              image: {{ with .Values.backup.image }}{{ quote . }}{{ else }}{{ include "aegis.image" . }}{{ end }}
              {{- include "aegis.container" . | nindent 14 }}
              command: [aegis, snapshot, save, --into, /var/lib/aegis]
              args: {{ toJson .Values.backup.args }}
              env: {{- include "aegis.clientEnv" . | nindent 16 }}
              resources: {requests: {cpu: 100m, memory: 128Mi}}
              volumeMounts:
                - {name: data, mountPath: /var/lib/aegis}
                {{- include "aegis.clientMounts" . | nindent 16 }}
          volumes:
            - {name: data, persistentVolumeClaim: {claimName: {{ .Release.Name }}-backup}}
            {{- include "aegis.clientVolumes" (list . "backup") | nindent 12 }}
{{- end }}
{{- if .Values.backup.browse }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-backups
  labels: {{ $labels }}
spec:
  {{- include "aegis.pod" . | nindent 2 }}
  terminationGracePeriodSeconds: 1
  containers:
    - name: files
      image: {{ include "aegis.image" . }}
      {{- include "aegis.container" . | nindent 6 }}
      command: [sleep, infinity]
      resources: {requests: {cpu: 10m, memory: 16Mi}}
      volumeMounts: [{name: data, mountPath: /var/lib/aegis, readOnly: true}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: {{ .Release.Name }}-backup}}]
{{- end }}
