{{- define "aegis.image" -}}
{{ required "set `image` to an image that you have built from the Dockerfile" .Values.image | quote }}
{{- end }}

{{- define "aegis.replicas" -}}
{{ .Values.replicas | default (ternary 4 3 .Values.committee) }}
{{- end }}

{{- define "aegis.service" -}}
{{ .Release.Name }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "aegis.domain" -}}
{{ .Release.Name }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Takes a list of the root and a component. */}}
{{- define "aegis.labels" -}}
{app.kubernetes.io/name: aegis, app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}, app.kubernetes.io/component: {{ last . }}}
{{- end }}

{{- define "aegis.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
{{- /* With another policy, each mount would open the keys to the group, and the node would refuse them. */}}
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
  name: {{ (first .).Release.Name }}-{{ last . }}
  labels: {{ include "aegis.labels" . }}
  annotations: {helm.sh/resource-policy: keep}
spec: {{- include "aegis.claim" (list (first .) (get (first .).Values (last .)).size) | nindent 2 }}
{{- end }}

{{/* A client of the nodes names them all, so that it can tell which one is up to date. */}}
{{- define "aegis.endpoints" -}}
{{- range $at := until (include "aegis.replicas" . | int) -}}
{{ if $at }},{{ end }}https://{{ $.Release.Name }}-{{ $at }}.{{ include "aegis.domain" $ }}:8003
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
- {name: trust, configMap: {name: {{ (first .).Release.Name }}-trust}}
- {name: secret, secret: {secretName: {{ (first .).Release.Name }}-{{ last . }}, defaultMode: 288, optional: {{ eq (last .) "mirror" }}}} # 0440
{{- end }}

{{/* The options with which `aegis init` and `aegis restore` reach all pods. */}}
{{- define "aegis.hosts" -}}
{{- range until (include "aegis.replicas" . | int) }}
    --host {{ $.Release.Name }}-{{ . }}.{{ include "aegis.domain" $ }} \
{{- end }}
    --also-named {{ include "aegis.service" . }} \
    --through 'kubectl exec -i -n {{ .Release.Namespace }} {name} --' --timeout 600
{{- end }}
