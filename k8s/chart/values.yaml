image:
  repository: centralita
  # Default: the chart's appVersion. May end in @sha256:DIGEST.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The cluster's name, as in certificates and tokens. Fixed at founding.
cluster: centralita
# "off", both or required. An open cluster is closed in two rollouts: both, then required.
tls: required
tokens: required

# Names of existing Secrets, with their keys. `k8s/secrets` makes the first eight.
secrets:
  nodeTls: centralita-node-tls # tls.crt, tls.key, ca.crt
  webTls: centralita-web-tls # tls.crt, tls.key, ca.crt
  tokenKeys: centralita-token-keys # keys.json
  webKeys: centralita-web-keys # tier.key, messages.key
  media: centralita-media # media.secret
  mediaTls: centralita-media-tls # tls.crt, tls.key, ca.crt
  backupToken: centralita-backup-token # token
  monitorToken: centralita-monitor-token # token
  store: centralita-store # url: postgres://...; for an access key to web.files also access-key-id, secret-access-key
  # Optional: a public certificate for browsers.
  publicTls: "" # tls.crt, tls.key
  # Needed with web.turnServers.
  turn: centralita-turn # turn.secret
  # Needed with web.oidc.
  oidc: centralita-oidc # client-secret
  # Optional: the account for the product's own mails.
  smtp: "" # url: smtps://USER:PASSWORD@HOST?from=ADDRESS

# Optional: https addresses of further token keys (JWKS).
tokenKeyUrls: []

certManager:
  # Issue secrets.nodeTls, secrets.webTls and secrets.mediaTls by cert-manager.
  enabled: false
  # An issuer that fills ca.crt and allows URI names. Default: a private authority in the namespace.
  issuerRef: {}

nodes:
  # Drain a node before you lower this.
  replicas: 3
  # Disable after founding: empty volumes can then never found a second cluster.
  bootstrap: true
  # DoNotSchedule in production: two nodes on one machine are lost together.
  spread: ScheduleAnyway
  # Fixed at installation. 8 GiB of events, the log, and snapshots.
  storage: {size: 20Gi, className: ""}
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 8Gi}
  # Further variables, such as {name: CENTRALITA_SHARDS, value: "16"}.
  env: []
  # Optional: annotations, labels, nodeSelector, tolerations, affinity, priorityClassName, serviceAccountName.
  pod: {}

web:
  # Needs both addresses, and PostgreSQL in secrets.store.
  enabled: false
  # The staff's address, such as https://desk.example.com.
  url: ""
  # The customers' address, such as https://chat.example.com.
  publicUrl: ""
  # Networks of the proxies whose X-Forwarded-For is trusted.
  proxies: []
  # Private networks that webhooks, providers, mail servers and telephone exchanges may be in.
  privateNetworks: []
  # Optional relays for agents behind strict firewalls, such as "turns:turn.example.com:443": docs/operate/turn.md
  turnServers: []
  # Optional single sign-on: issuer and clientId; optionally clientAuth and trustEmail.
  oidc: {}
  # Optional: a Secret whose ca.crt verifies PostgreSQL, in addition to the public authorities.
  authoritySecret: ""
  # Optional, for files outside PostgreSQL: bucket (s3://BUCKET/PREFIX); optionally region and endpoint.
  # credentials: accessKey (the default), webIdentity with roleArn, podIdentity or instanceRole.
  files: {}
  # The planning jobs that each pod runs at once. Each can use one core. null: 2.
  planningWorkers: null
  replicas: 2
  spread: ScheduleAnyway
  # Optional in both: h2c: true has a gateway speak HTTP/2 to port 80, as gRPC needs.
  staffService: {type: ClusterIP, annotations: {}}
  publicService: {type: ClusterIP, annotations: {}}
  # Calls: docs/operate/voice.md. No port is open until a voice touchpoint is enabled.
  sip:
    # The IP address at which exchanges reach the tier. Empty: each pod's own.
    address: ""
    # The ports that voice touchpoints have in their settings, such as {port: 5060, protocol: UDP}.
    ports: []
    # Optional, for a trunk that calls a fixed address: type and annotations.
    service: {}
  resources:
    requests: {cpu: 500m, memory: 256Mi}
    limits: {memory: 2Gi}
  env: []
  pod: {}

# The servers that carry the audio of calls: docs/operate/media-servers.md. Each pod uses its machine's network.
media:
  enabled: false
  # One more than your calls need, since an upgrade stops one at a time.
  replicas: 2
  spread: ScheduleAnyway
  # For each pod.
  maxCalls: 500
  # UDP, for trunks and phones.
  rtpPorts: 20000-29999
  # UDP and TCP, for browsers.
  webrtcPort: 7491
  # For machines behind NAT: the public address of each, such as {10.0.1.5: 203.0.113.5}.
  publicAddresses: {}
  # The time that a stopping pod waits for its calls to move.
  drainSeconds: 60
  # Set no limit on cpu: throttling breaks up the audio.
  resources:
    requests: {cpu: 2, memory: 512Mi}
    limits: {memory: 2Gi}
  env: []
  pod: {}

backup:
  enabled: true
  # In UTC. Each run is a full copy.
  schedule: "17 * * * *"
  # The volume must hold one more than this.
  keep: 24
  deadlineSeconds: 3000
  storage: {size: 50Gi, className: ""}
  # Optional: a claim of your own instead.
  existingClaim: ""
  # The check of a backup holds the cluster's whole state in memory.
  resources:
    requests: {cpu: 200m, memory: 512Mi}
    limits: {memory: 8Gi}
  env: []
  pod: {}

restore:
  # For `helm template --show-only templates/restore.yaml`: a backup's folder, or latest.
  from: ""

# The peers that may reach each port, as in a NetworkPolicy. An empty list admits none.
networkPolicy:
  enabled: true
  # 7400, in addition to nodes, web tier and backups.
  callers:
    - podSelector:
        matchLabels: {centralita-client: "true"}
  # 7480. With this default, a staff Service of type LoadBalancer or NodePort also admits every address.
  staff:
    - namespaceSelector:
        matchLabels: {centralita-staff: "true"}
  # 7481
  customers:
    - namespaceSelector: {}
    - ipBlock: {cidr: 0.0.0.0/0}
    - ipBlock: {cidr: "::/0"}
  # web.sip.ports, such as {ipBlock: {cidr: 10.1.2.3/32}}.
  exchanges: []
  # 7401
  monitors:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: monitoring}
  # Optional: egress rules that limit the tier's outgoing connections. Empty sets no limit. The chart adds DNS, the
  # nodes, and the local address of podIdentity or instanceRole.
  webEgress: []

# Needs the Prometheus Operator.
monitoring:
  enabled: false
  interval: 15s
  # Labels by which your Prometheus selects monitors and rules.
  labels: {}
  # Optional: --set-file monitoring.rules=monitoring/alerts.yaml
  rules: ""
