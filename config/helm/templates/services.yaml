{{- include "aegis.cleanValues" . }}
{{- $metrics := list "--metrics-listen" "0.0.0.0:8040" }}
{{- $commands := dict
  "registrar" (concat (list "registrar" "serve" "--registrar-key" "/etc/aegis/secret/registrar.pem" "--listen" "0.0.0.0:8010"
    "--certificate" "/etc/aegis/tls/tls.crt" "--certificate-key" "/etc/aegis/tls/tls.key"
    "--public-url" (printf "https://%s" .Values.registrar.host)) $metrics)
  "notifier" (concat (list "notify" "serve") $metrics)
  "relay" (concat (list "federation" "serve" "--agent" .Values.relay.agent "--key" "/etc/aegis/secret/relay.pem"
    "--dir" "/etc/aegis/secret") $metrics)
  "mirror" (list "mirror" "--genesis" "/etc/aegis/trust/genesis.json" "--listen" "0.0.0.0:8040"
    "--from" (include "aegis.endpoints" .))
}}
{{- $ports := dict "registrar" 8010 "mirror" 8040 }}
{{- range $name, $command := $commands }}
{{- $values := get $.Values $name }}
{{- $labels := include "aegis.selector" (list $ $name) }}
{{- if $values.enabled }}
{{- if $values.size }}
---
{{ include "aegis.volume" (list $ $name) }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "aegis.metadata" (list $ $name $name) | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {{ $labels }}}
  template:
    metadata: {{- include "aegis.podMetadata" (list $ $name) | nindent 6 }}
    spec:
      {{- include "aegis.pod" $ | nindent 6 }}
      {{- if $values.mailsMembers }}
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {{ include "aegis.selector" (list $ "registrar") }}}
      {{- end }}
      {{- include "aegis.resetModes" (list $ $values.resources) | nindent 6 }}
      containers:
        - name: {{ $name }}
          image: {{ include "aegis.image" $ }}
          {{- include "aegis.container" $ | nindent 10 }}
          args: {{ concat $command ($values.args | default list) | toJson }}
          env: {{- include "aegis.clientEnv" $ | nindent 12 }}
          ports: [{name: metrics, containerPort: 8040}]
          resources: {{ toJson $values.resources }}
          startupProbe: {httpGet: {path: /livez, port: metrics}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /livez, port: metrics}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: metrics}, periodSeconds: 5, timeoutSeconds: 5}
          volumeMounts:
            - {name: data, mountPath: /var/lib/aegis}
            {{- include "aegis.clientMounts" $ | nindent 12 }}
            {{- if eq $name "registrar" }}
            - {name: tls, mountPath: /etc/aegis/tls}
            {{- else if eq $name "notifier" }}
            - {name: secret, mountPath: /var/lib/aegis/notify.toml, subPath: notify.toml}
            {{- end }}
            {{- if $values.mailsMembers }}
            - {name: registrar, mountPath: /var/lib/aegis-registrar}
            {{- end }}
      volumes:
        {{- if $values.size }}
        - {name: data, persistentVolumeClaim: {claimName: {{ include "aegis.name" $ }}-{{ $name }}}}
        {{- else }}
        - {name: data, emptyDir: {}}
        {{- end }}
        {{- include "aegis.clientVolumes" (list $ $name) | nindent 8 }}
        {{- if eq $name "registrar" }}
        - {name: tls, secret: {secretName: {{ include "aegis.name" $ }}-registrar-tls, defaultMode: 288}} # 0440
        {{- end }}
        {{- if $values.mailsMembers }}
        - {name: registrar, persistentVolumeClaim: {claimName: {{ include "aegis.name" $ }}-registrar}}
        {{- end }}
{{- with get $ports $name }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "aegis.metadata" (list $ $name $name) | nindent 2 }}
  annotations: {{ $values.serviceAnnotations | default dict | toJson }}
spec:
  selector: {{ $labels }}
  {{- if eq $name "registrar" }}
  ports: [{name: https, port: 443, targetPort: {{ . }}, appProtocol: https}]
  {{- else }}
  ports: [{name: http, port: 80, targetPort: {{ . }}}]
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
