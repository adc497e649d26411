{{- if (.Values.media).enabled -}}
{{- $own := .Values.media -}}
{{- $media := dict "root" . "name" "centralita-media" "own" $own -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: centralita-media
spec:
  replicas: {{ $own.replicas }}
  # A machine's ports fit one pod, so a pod's calls move to the others before it is replaced.
  strategy:
    rollingUpdate: {maxUnavailable: 1, maxSurge: 0}
  minReadySeconds: {{ $own.drainSeconds }}
  selector:
    matchLabels: {app.kubernetes.io/name: centralita-media}
  template:
    {{- include "centralita.pod" $media | nindent 4 }}
      # A call's packets must reach one particular pod, which no Service or ingress can provide.
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      terminationGracePeriodSeconds: {{ add $own.drainSeconds 15 }}
      {{- if not $own.pod.affinity }}
      # The last seconds of a recording are in the memory of a media pod and of a web pod.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: centralita-web}
      {{- end }}
      containers:
        - name: media
          {{- with $own.publicAddresses }}
          command: [sh, -euc]
          args:
            - |
              case $CENTRALITA_MEDIA_ADDRESS in
                {{- range $private, $public := . }}
                {{ $private }}) export CENTRALITA_MEDIA_PUBLIC_ADDRESS={{ $public }} ;;
                {{- end }}
                *) echo "add $CENTRALITA_MEDIA_ADDRESS to media.publicAddresses" >&2; exit 1 ;;
              esac
              exec centralita media
          {{- else }}
          args: [media]
          {{- end }}
          {{- include "centralita.container" $media | nindent 10 }}
            - {name: CENTRALITA_LOG_FORMAT, value: json}
            - {name: CENTRALITA_MEDIA_LISTEN, value: "0.0.0.0:7490"}
            - name: CENTRALITA_MEDIA_ADDRESS
              valueFrom: {fieldRef: {fieldPath: status.hostIP}}
            - {name: CENTRALITA_MEDIA_RTP_PORTS, value: {{ quote $own.rtpPorts }}}
            - {name: CENTRALITA_MEDIA_WEBRTC_PORT, value: {{ quote $own.webrtcPort }}}
            - {name: CENTRALITA_MEDIA_MAX_CALLS, value: {{ quote $own.maxCalls }}}
            - {name: CENTRALITA_MEDIA_DRAIN_S, value: {{ quote $own.drainSeconds }}}
            - {name: CENTRALITA_MEDIA_SECRET_FILE, value: /run/centralita/media.secret}
            {{- include "centralita.serverEnv" . | nindent 12 }}
          ports:
            - {name: control, containerPort: 7490}
            - {name: health, containerPort: 7401}
            - {name: webrtc-udp, containerPort: {{ $own.webrtcPort }}, protocol: UDP}
            - {name: webrtc-tcp, containerPort: {{ $own.webrtcPort }}, protocol: TCP}
          {{- include "centralita.probes" . | nindent 10 }}
          volumeMounts:
            - {name: secrets, mountPath: /run/centralita, readOnly: true}
      volumes:
        {{- include "centralita.secretsVolume" . | nindent 8 }}
              {{- include "centralita.secret" (list .Values.secrets.media "" "media.secret") | nindent 14 }}
              {{- if ne .Values.tls "off" }}
              {{- include "centralita.secret" (list .Values.secrets.mediaTls "" "tls.crt" "tls.key" "ca.crt") | nindent 14 }}
              {{- end }}
              {{- if ne .Values.tokens "off" }}
              {{- include "centralita.secret" (list .Values.secrets.tokenKeys "" "keys.json") | nindent 14 }}
              {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: centralita-media
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: centralita-media}
---
apiVersion: v1
kind: Service
metadata:
  name: centralita-media
spec:
  # Web instances connect to every pod, including one that is draining.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: centralita-media}
  ports:
    - {name: control, port: 7490}
{{- end }}
