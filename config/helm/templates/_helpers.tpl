{{/* Each template begins with this. Helm removes a null only if values.yaml has its key, and then also removes whole groups. */}}
{{- define "aegis.cleanValues" -}}
{{- include "aegis.dropNulls" .Values }}
{{- range list "settings" "podSecurityContext" "service" "ingress" "backup" "monitoring" "registrar" "notifier" "relay" "mirror" }}
{{- $_ := set $.Values . (get $.Values . | default dict) }}
{{- end }}
{{- end }}

{{- define "aegis.dropNulls" -}}
{{- range $key, $value := . }}
{{- if kindIs "invalid" $value }}{{ $_ := unset $ $key }}{{ else if kindIs "map" $value }}{{ include "aegis.dropNulls" $value }}{{ end }}
{{- end }}
{{- end }}

{{- define "aegis.name" -}}
{{ .Values.fullnameOverride | default .Release.Name }}
{{- end }}

{{- define "aegis.image" -}}
{{ required "set `image` to an image that you have built from the Dockerfile" .Values.image | quote }}
{{- end }}

{{- define "aegis.replicas" -}}
{{ .Values.replicas | default (ternary 3 4 (not .Values.committee)) }}
{{- end }}

{{/* It is empty if there are no seats. */}}
{{- define "aegis.hasSeats" -}}
{{ if or .Values.committee (not (hasKey .Values "committee")) }}true{{ end }}
{{- end }}

{{- define "aegis.service" -}}
{{ include "aegis.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "aegis.domain" -}}
{{ include "aegis.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Takes a list of the root and a component. */}}
{{- define "aegis.selector" -}}
{app.kubernetes.io/name: aegis, app.kubernetes.io/instance: {{ include "aegis.name" (first .) | quote }}, app.kubernetes.io/component: {{ last . }}}
{{- end }}

{{/* Takes a list of the root, a component, the end of the object's name, and optionally further labels. */}}
{{- define "aegis.metadata" -}}
{{- $root := first . -}}
{{- $labels := dict "helm.sh/chart" (printf "aegis-%s" $root.Chart.Version | replace "+" "_")
  "app.kubernetes.io/version" $root.Chart.AppVersion "app.kubernetes.io/managed-by" $root.Release.Service -}}
name: {{ include "aegis.name" $root }}{{ with index . 2 }}-{{ . }}{{ end }}
namespace: {{ quote $root.Release.Namespace }}
labels: {{ merge (dict) (index (append . dict) 3 | default dict) $labels (include "aegis.selector" (slice . 0 2) | fromYaml) | toJson }}
{{- end }}

{{/* Takes a list of the root and a component, which is also the name of the pod's container. */}}
{{- define "aegis.podMetadata" -}}
labels: {{ merge (include "aegis.selector" . | fromYaml) ((first .).Values.podLabels | default dict) | toJson }}
annotations: {{ merge (dict "kubectl.kubernetes.io/default-container" (last .)) ((first .).Values.podAnnotations | default dict) | toJson }}
{{- end }}

{{/* The kubelet can open a volume's files to the group, and Aegis refuses such keys. Takes a list of the root and the resources. */}}
{{- define "aegis.resetModes" -}}
initContainers:
  - name: modes
    image: {{ include "aegis.image" (first .) }}
    {{- include "aegis.container" . | nindent 4 }}
    command: [sh, -c, 'find . -name lost+found -prune -o -type f -user "$(id -u)" -perm /077 -exec chmod go= {} +']
    resources: {{ toJson (last .) }}
    volumeMounts: [{name: data, mountPath: /var/lib/aegis}]
{{- end }}

{{- define "aegis.pod" -}}
{{- with .Values.serviceAccountName -}}
serviceAccountName: {{ quote . }}
{{ end -}}
{{- with .Values.priorityClassName -}}
priorityClassName: {{ quote . }}
{{ end -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
{{- $fixed := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") }}
securityContext: {{ merge $fixed .Values.podSecurityContext | toJson }}
{{- end }}

{{- define "aegis.container" -}}
workingDir: /var/lib/aegis
securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
{{- end }}

{{- define "aegis.claim" -}}
accessModes: [ReadWriteOnce]
resources: {requests: {storage: {{ last . }}}}
{{- with (first .).Values.storage.class }}
storageClassName: {{ quote . }}
{{- end }}
{{- end }}

{{/* The volume of a component, which `helm uninstall` keeps. */}}
{{- define "aegis.volume" -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "aegis.metadata" (append . (last .)) | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
spec: {{- include "aegis.claim" (list (first .) (get (first .).Values (last .)).size) | nindent 2 }}
{{- end }}

{{/* A client of the nodes names them all, so that it can tell which one is up to date. */}}
{{- define "aegis.endpoints" -}}
{{- range $at := until (include "aegis.replicas" . | int) -}}
{{ if $at }},{{ end }}https://{{ include "aegis.name" $ }}-{{ $at }}.{{ include "aegis.domain" $ }}:8003
{{- end }}
{{- end }}

{{- define "aegis.clientEnv" -}}
- {name: AEGIS_ENDPOINT, value: {{ include "aegis.endpoints" . | quote }}}
- {name: AEGIS_CA_FILE, value: /etc/aegis/trust/ca.pem}
- {name: AEGIS_TOKEN_FILE, value: /etc/aegis/secret/token}
{{- end }}

{{- define "aegis.clientMounts" -}}
- {name: tmp, mountPath: /tmp}
- {name: trust, mountPath: /etc/aegis/trust}
- {name: secret, mountPath: /etc/aegis/secret}
{{- end }}

{{- define "aegis.clientVolumes" -}}
- {name: tmp, emptyDir: {}}
- {name: trust, configMap: {name: {{ include "aegis.name" (first .) }}-trust}}
- {name: secret, secret: {secretName: {{ include "aegis.name" (first .) }}-{{ last . }}, defaultMode: 288, optional: {{ eq (last .) "mirror" }}}} # 0440
{{- end }}

{{/* The options with which `aegis init` and `aegis restore` reach all pods. */}}
{{- define "aegis.hosts" -}}
{{- range until (include "aegis.replicas" . | int) }}
    --host {{ include "aegis.name" $ }}-{{ . }}.{{ include "aegis.domain" $ }} \
{{- end }}
    --also-named {{ include "aegis.service" . }} \
    --through 'kubectl exec -i -n {{ .Release.Namespace }} {name} --' --timeout 600
{{- end }}
