# Apache Cassandra for tests, in the namespace that it is applied to: %NODES% pods, open to everybody who reaches them.
apiVersion: v1
kind: Service
metadata: {name: cassandra}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: cassandra}
  ports: [{name: cql, port: 9042}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cassandra}
spec:
  serviceName: cassandra
  replicas: %NODES%
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: cassandra}}
  template:
    metadata: {labels: {app: cassandra}}
    spec:
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      tolerations: [{key: dedicated, operator: Exists}]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: cassandra}}
      containers:
        - name: cassandra
          image: localhost/cassandra:5.0
          imagePullPolicy: Never
          # Each pod has a file of its own in the image, with its share of the ring.
          command: [/java/bin/java, "@/cassandra/of-%NODES%/$(NAME).args"]
          env: [{name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          ports: [{name: cql, containerPort: 9042}]
          # Without a request, the other pods on a busy machine starve this one.
          resources: {requests: {cpu: 200m}}
          readinessProbe: {tcpSocket: {port: cql}, periodSeconds: 2}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: data, mountPath: /cassandra/data}, {name: tmp, mountPath: /cassandra/tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
