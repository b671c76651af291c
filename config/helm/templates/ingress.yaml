{{- with .Values.ingress }}
{{- if .host }}
{{- $name := $.Release.Name }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{ include "aegis.labels" (list $ "clients") }}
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
# An Ingress cannot deny a path, so those that need no token lead to this Service, which selects no pod.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-hidden
spec:
  selector: {{ include "aegis.labels" (list $ "hidden") }}
  ports: [{name: https, port: 8003}]
{{- end }}
{{- end }}
