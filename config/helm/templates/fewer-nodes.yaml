{{- include "aegis.cleanValues" . }}
{{- $name := include "aegis.name" . }}
{{- $replicas := include "aegis.replicas" . | int }}
{{- $before := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "spec" "replicas" 0 | int }}
{{- if lt $replicas $before }}
{{- $hasToken := lookup "v1" "Secret" .Release.Namespace (printf "%s-reader" $name) }}
{{- if not (and $hasToken (lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-trust" $name))) }}
{{- fail (printf "to check that no member goes, create the ConfigMap %s-trust and the Secret %s-reader" $name $name) }}
{{- end }}
# Refuses fewer replicas while a pod that would go is a member.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "aegis.metadata" (list $ "check" "fewer-nodes") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  template:
    metadata: {{- include "aegis.podMetadata" (list $ "check") | nindent 6 }}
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
              for pod in{{ range untilStep $replicas $before 1 }} {{ include "aegis.name" $ }}-{{ . }}{{ end }}; do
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
          resources: {{ toJson .Values.hookResources }}
          volumeMounts: {{- include "aegis.clientMounts" . | nindent 12 }}
      volumes: {{- include "aegis.clientVolumes" (list . "reader") | nindent 8 }}
{{- end }}
