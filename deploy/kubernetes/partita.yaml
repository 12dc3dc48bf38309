# A cluster of three nodes, each in a zone of its own. docs/operate/kubernetes.md explains it.

# How the nodes find each other, also before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: partita-peers
  labels: {app: partita}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: partita}
  ports:
    - {name: peers, port: 7000}
    - {name: log, port: 7001}
---
# What clients use: https://partita:8000
apiVersion: v1
kind: Service
metadata:
  name: partita
  labels: {app: partita}
spec:
  selector: {app: partita}
  ports:
    - {name: api, port: 8000}
---
# A restarted pod has a new address. By default the JVM caches the old one for 30 s, and a failed
# lookup for 10 s.
apiVersion: v1
kind: ConfigMap
metadata:
  name: partita-java
  labels: {app: partita}
data:
  dns.security: |
    networkaddress.cache.ttl=2
    networkaddress.cache.negative.ttl=1
---
# Two of three nodes must stay. A pod is ready, and counts here, only once it has caught up.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: partita
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: partita}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: partita
  labels: {app: partita}
spec:
  serviceName: partita-peers
  # One pod per zone. For more nodes than zones, see docs/operate/kubernetes.md.
  replicas: 3
  # A node is ready once most nodes are there, so none may wait for the one before.
  podManagementPolicy: Parallel
  # A rolling update continues when the restarted node has been caught up for this long.
  minReadySeconds: 30
  selector:
    matchLabels: {app: partita}
  template:
    metadata:
      # The alert rules select job=~"partita.*". A scrape configuration that copies pod labels
      # (labelmap), as the usual kubernetes-pods job does, takes the job from here.
      labels: {app: partita, job: partita, partita-zone-anchor: "true"}
      annotations:
        prometheus.io/scrape: "true"
        # The scrape job needs a token and the authority: deploy/prometheus/scrape.yml.
        prometheus.io/scheme: https
        prometheus.io/port: "8000"
        prometheus.io/path: /_partita/metrics
    spec:
      # The variables of a service could look like settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        # Otherwise each mount makes administrator.credentials accessible to the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Partita treats each of these pods as a zone, so two of them must never share a real one.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels: {partita-zone-anchor: "true"}
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - {key: topology.kubernetes.io/zone, operator: Exists}
      containers:
        - name: partita
          # Made by .ci/image/build; push it to a registry that the machines reach.
          image: localhost/partita:latest
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: PARTITA_NODE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: PARTITA_CLUSTER
              value: shop
            # The whole names: a node finds its own in /etc/hosts, before there is one in DNS.
            # name/zone=address. A zone is named after the pod of this set that runs in it.
            - name: PARTITA_NODES
              value: >-
                partita-0/partita-0=partita-0.partita-peers.$(NAMESPACE).svc.cluster.local:7000,
                partita-1/partita-1=partita-1.partita-peers.$(NAMESPACE).svc.cluster.local:7000,
                partita-2/partita-2=partita-2.partita-peers.$(NAMESPACE).svc.cluster.local:7000
            # The second option is for gRPC, which has its own DNS cache.
            - name: PARTITA_JAVA_OPTIONS
              value: -Djava.security.properties=/java-config/dns.security -Dnetworkaddress.cache.ttl=2
            - name: PARTITA_CERTIFICATES
              value: /certificates
            - name: PARTITA_AUTH
              value: required
            # Only if the storage class encrypts: it lets tables be created with SSESpecification.
            #- {name: PARTITA_ENCRYPTED_DISKS, value: "true"}
            - name: PARTITA_TLS_CERT
              value: /certificates/server.pem
            - name: PARTITA_TLS_KEY
              value: /certificates/server.key
            # Writes do not wait for global indexes in other groups, as on AWS.
            - name: PARTITA_INDEX_WAIT_MAX
              value: "0"
            # Backups: uncomment all three, and give the pods credentials for S3.
            #- {name: PARTITA_OBJECT_STORE, value: s3}
            #- {name: PARTITA_ARCHIVE_KEY_FILE, value: /certificates/archive.key}
            #- {name: PARTITA_ARCHIVE_REJECT_PLAIN, value: "true"}
            - name: PARTITA_DATA
              value: /data/partita
            # Three quarters of the limit; the rest is for the system's cache of files.
            - name: PARTITA_MEMORY
              value: 6G
          ports:
            - {name: api, containerPort: 8000}
            - {name: peers, containerPort: 7000}
            - {name: log, containerPort: 7001}
          resources:
            requests: {cpu: "2", memory: 8Gi}
            limits: {memory: 8Gi}
          # A starting node answers only when most others are there. Waiting is no reason to kill it.
          startupProbe:
            httpGet: {path: /_partita/health/live, port: api, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 1000000
          livenessProbe:
            httpGet: {path: /_partita/health/live, port: api, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Longer than an election, in which no node is ready.
          readinessProbe:
            httpGet: {path: /_partita/health/ready, port: api, scheme: HTTPS}
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 3
          # Until then clients may still be sent to this node.
          lifecycle:
            preStop:
              exec: {command: [sleep, "5"]}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: certificates, mountPath: /certificates, readOnly: true}
            - {name: java-config, mountPath: /java-config, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: certificates
          secret: {secretName: partita-certificates, defaultMode: 0440}
        - name: java-config
          configMap: {name: partita-java}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 100Gi}
