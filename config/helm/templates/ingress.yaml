{{- include "aegis.cleanValues" . }}
{{- with .Values.ingress }}
{{- if .host }}
{{- $name := include "aegis.name" $ }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "aegis.metadata" (list $ "clients" "") | nindent 2 }}
  annotations: {{ toJson .annotations }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - {hosts: [{{ quote .host }}], secretName: {{ required "set `ingress.tlsSecret`" .tlsSecret | quote }}}
    {{- if $.Values.registrar.enabled }}
    - {hosts: [{{ quote $.Values.registrar.host }}], secretName: {{ $name }}-registrar-tls}
    {{- end }}
  rules:
    - host: {{ quote .host }}
      http:
        paths:
          - {path: /metrics, pathType: Prefix, backend: {service: {name: {{ $name }}-hidden, port: {name: https}}}}
          - {path: /health, pathType: Prefix, backend: {service: {name: {{ $name }}-hidden, port: {name: https}}}}
          - {path: /, pathType: Prefix, backend: {service: {name: {{ $name }}, port: {name: https}}}}
    {{- if $.Values.registrar.enabled }}
    - host: {{ quote $.Values.registrar.host }}
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {{ $name }}-registrar, port: {name: https}}}}
    {{- end }}
---
# An Ingress cannot deny a path, so those that need no token lead to this Service, at whose port nothing listens.
# It has endpoints whenever `/` has, since some controllers skip a rule without any.
apiVersion: v1
kind: Service
metadata:
  {{- include "aegis.metadata" (list $ "hidden" "hidden") | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector: {{ include "aegis.selector" (list $ "node") }}
  ports: [{name: https, port: 8003, targetPort: 9}]
{{- end }}
{{- end }}
