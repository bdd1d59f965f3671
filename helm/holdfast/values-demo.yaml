# A three-node demo cluster with a small Cassandra:
#
#   helm install holdfast . -f values-demo.yaml
#
# Delete any node's pod while you chat. Do not use this in production: Cassandra has no replicas and no volume.
store: cassandra
cassandra:
  contactPoints: [demo-cassandra]
  datacenter: datacenter1
  replication: "datacenter1:1"
# Cassandra is part of this release, so a pre-install hook could not reach it.
schema: {hook: false}
center: {demo: true}
# The image syncs its commit log only every ten seconds.
settings: {store: {cassandra: {allow_unsynced_commitlog: true}}}
tls: {peer: {from: none}}
nodes:
  persistence: {size: 1Gi}
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 512Mi}

extraObjects:
  - apiVersion: v1
    kind: Service
    metadata: {name: demo-cassandra, namespace: "{{ .Release.Namespace }}"}
    spec:
      selector: {app: demo-cassandra}
      ports: [{name: cql, port: 9042}]
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: demo-cassandra, namespace: "{{ .Release.Namespace }}"}
    spec:
      serviceName: demo-cassandra
      selector: {matchLabels: {app: demo-cassandra}}
      template:
        metadata: {labels: {app: demo-cassandra}}
        spec:
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext: {runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: cassandra
              image: docker.io/library/cassandra:5.0
              env:
                - {name: MAX_HEAP_SIZE, value: 512M}
                - {name: HEAP_NEWSIZE, value: 128M}
              ports: [{name: cql, containerPort: 9042}]
              startupProbe: {tcpSocket: {port: cql}, periodSeconds: 2, failureThreshold: 150}
              readinessProbe: {tcpSocket: {port: cql}}
              securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
              resources:
                requests: {cpu: 250m, memory: 1Gi}
                limits: {memory: 2Gi}
              volumeMounts: [{name: data, mountPath: /var/lib/cassandra}]
          volumes: [{name: data, emptyDir: {}}]
