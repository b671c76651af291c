{{- include "aegis.cleanValues" . }}
{{- $labels := include "aegis.selector" (list . "node") }}
{{- $abandons := not (kindIs "invalid" .Values.abandon) }}
{{- $settings := deepCopy .Values.settings }}
{{- with .Values.ingress.host }}
{{- $proxies := $.Values.ingress.trustedProxies }}
{{- if not $proxies }}
{{- fail "set `ingress.trustedProxies`; otherwise all clients share the limits of one address" }}
{{- end }}
{{- $settings = merge $settings (dict "api" (dict "public_url" (printf "https://%s" .) "trusted_proxies" $proxies)) }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "aegis.metadata" (list $ "node" "") | nindent 2 }}
spec:
  serviceName: {{ include "aegis.name" . }}-nodes
  replicas: {{ include "aegis.replicas" . }}
  # No node is ready before it has found the others.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector: {matchLabels: {{ $labels }}}
  template:
    metadata: {{- include "aegis.podMetadata" (list $ "node") | nindent 6 }}
    spec:
      {{- include "aegis.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 45
      {{- if .Values.oneNodePerMachine }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {{ $labels }}}}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {{ $labels }}}
      {{- include "aegis.resetModes" (list . .Values.resources) | nindent 6 }}
      containers:
        - name: node
          image: {{ include "aegis.image" . }}
          {{- include "aegis.container" . | nindent 10 }}
          args: [serve, --wait, --wait-listen, "[::]:8003"{{ if $abandons }}, --abandon, "{{ int64 .Values.abandon }}"{{ end }}]
          env:
            {{- if not (hasKey ($settings.api | default dict) "open_reads") }}
            - {name: AEGIS__API__OPEN_READS, value: "false"}
            {{- end }}
            {{- range $section, $keys := $settings }}
            {{- range $key, $value := $keys }}
            - name: AEGIS__{{ upper $section }}__{{ upper $key }}
              {{- $text := kindIs "string" $value | ternary $value (toJson $value) }}
              value: {{ kindIs "slice" $value | ternary (join "," $value) $text | replace "$" "$$" | quote }}
            {{- end }}
            {{- end }}
          ports:
            - {name: api, containerPort: 8003}
            - {name: peers, containerPort: 8004}
          resources: {{ toJson .Values.resources }}
          startupProbe:
            httpGet: {path: /livez, port: api, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          # `/readyz` would restart all nodes when the quorum is lost.
          livenessProbe:
            httpGet: {path: /livez, port: api, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 6
          # A pod whose seat still lacks its key is not ready, so the budget lets no other pod go.
          readinessProbe:
            httpGet: {path: "/readyz?seat=true", port: api, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
          # The Service must forget the pod before the node stops listening.
          lifecycle: {preStop: {sleep: {seconds: 3}}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/aegis}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {{- include "aegis.claim" (list . .Values.storage.size) | nindent 8 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "aegis.metadata" (list $ "node" "") | nindent 2 }}
spec:
  maxUnavailable: 1
  # With a committee, a pod without a seat can be not ready, and still be needed for Raft's quorum.
  unhealthyPodEvictionPolicy: {{ if include "aegis.hasSeats" . }}IfHealthyBudget{{ else }}AlwaysAllow{{ end }}
  selector: {matchLabels: {{ $labels }}}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "aegis.metadata" (list $ "node" "nodes") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ $labels }}
  ports:
    - {name: api, port: 8003, appProtocol: https}
    - {name: peers, port: 8004}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "aegis.metadata" (list $ "clients" "") | nindent 2 }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type | default "ClusterIP" }}
  selector: {{ $labels }}
  ports:
    - {name: https, port: 8003, appProtocol: https}
