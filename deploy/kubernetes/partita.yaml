# A cluster of three nodes, each in a zone of its own. docs/operate/deploy.md explains how to use it.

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
# What clients use: http://partita:8000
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
# Two of three nodes must stay.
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
  replicas: 3
  # A node is ready once most nodes are there, so none may wait for the one before.
  podManagementPolicy: Parallel
  # In a rolling update a node has this time to catch up before the next one stops.
  minReadySeconds: 30
  selector:
    matchLabels: {app: partita}
  template:
    metadata:
      labels: {app: partita}
      annotations:
        prometheus.io/scrape: "true"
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
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app: partita}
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
            - name: PARTITA_NODES
              value: >-
                partita-0=partita-0.partita-peers.$(NAMESPACE).svc.cluster.local:7000,
                partita-1=partita-1.partita-peers.$(NAMESPACE).svc.cluster.local:7000,
                partita-2=partita-2.partita-peers.$(NAMESPACE).svc.cluster.local:7000
            - name: PARTITA_CERTIFICATES
              value: /certificates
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
            httpGet: {path: /_partita/health/live, port: api}
            periodSeconds: 2
            failureThreshold: 1000000
          livenessProbe:
            httpGet: {path: /_partita/health/live, port: api}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Longer than an election, in which no node is ready.
          readinessProbe:
            httpGet: {path: /_partita/health/ready, port: api}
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
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: certificates, mountPath: /certificates, readOnly: true}
      volumes:
        - name: certificates
          secret: {secretName: partita-certificates, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 100Gi}
