{{- $replicas := include "aegis.replicas" . | int }}
{{- $before := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name | dig "spec" "replicas" 0 | int }}
{{- if lt $replicas $before }}
{{- $hasToken := lookup "v1" "Secret" .Release.Namespace (printf "%s-reader" .Release.Name) }}
{{- if not (and $hasToken (lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-trust" .Release.Name))) }}
{{- fail (printf "to check that no member goes, create the ConfigMap %s-trust and the Secret %s-reader" .Release.Name .Release.Name) }}
{{- end }}
# Refuses fewer replicas while a pod that would go is a member.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-fewer-nodes
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  template:
    spec:
      {{- include "aegis.pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: check
          image: {{ include "aegis.image" . }}
          {{- include "aegis.container" . | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              # The Service leads only to nodes that are up to date.
              status=$(aegis --endpoint https://{{ include "aegis.service" . }}:8003 --output json status)
              for pod in{{ range untilStep $replicas $before 1 }} {{ $.Release.Name }}-{{ . }}{{ end }}; do
                  case $status in *\"$pod.*)
                      echo "The pod $pod would go, but is a member. First run: aegis cluster remove"
                      exit 1
                  esac
              done
              case $status in *'"silent_seats":["'*)
                  echo "A seat of the committee is silent. First give it to a node that stays, or remove it."
                  exit 1
              esac
          env: {{- include "aegis.clientEnv" . | nindent 12 }}
          volumeMounts: {{- include "aegis.clientMounts" . | nindent 12 }}
      volumes: {{- include "aegis.clientVolumes" (list . "reader") | nindent 8 }}
{{- end }}
