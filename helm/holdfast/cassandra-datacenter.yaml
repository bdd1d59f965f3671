# Cassandra for values-production.yaml: three servers with synced commit logs, passwords and mutual TLS.
# It is not part of the Helm release. Apply it to the release's namespace; see docs/runbook/kubernetes.md.
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: {name: dc1}
spec:
  clusterName: cassandra
  serverType: cassandra
  serverVersion: 5.0.6
  size: 3
  resources:
    requests: {cpu: "1", memory: 4Gi}
    limits: {memory: 4Gi}
  storageConfig:
    cassandraDataVolumeClaimSpec:
      # Choose a class with SSDs.
      storageClassName: standard
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 100Gi}}
    additionalVolumes:
      - name: tls
        mountPath: /etc/cassandra-tls
        volumeSource: {secret: {secretName: cassandra-server-tls}}
  # The NetworkPolicy below admits only the operator to this API.
  managementApiAuth: {insecure: {}}
  users: [{secretName: holdfast-cassandra, superuser: false}]
  config:
    jvm-server-options: {initial_heap_size: 2G, max_heap_size: 2G}
    cassandra-yaml:
      num_tokens: 16
      # A write is acknowledged only when it is on disk, so a power failure loses nothing.
      commitlog_sync: group
      commitlog_sync_group_window: 5ms
      # The operator keeps the image's period of ten seconds, with which `group` does not start.
      commitlog_sync_period: 0ms
      disk_failure_policy: die
      commit_failure_policy: die
      paxos_variant: v2

      authenticator: PasswordAuthenticator
      authorizer: CassandraAuthorizer
      # Logins and requests continue while one server is down.
      default_keyspace_rf: 3
      auth_cache_warming_enabled: true
      credentials_validity: 1h
      credentials_update_interval: 30s
      credentials_cache_active_update: true
      permissions_validity: 1h
      permissions_update_interval: 30s
      permissions_cache_active_update: true
      roles_validity: 1h
      roles_update_interval: 30s
      roles_cache_active_update: true

      server_encryption_options:
        internode_encryption: all
        optional: false
        require_client_auth: true
        ssl_context_factory: {class_name: org.apache.cassandra.security.PEMBasedSslContextFactory}
        keystore: /etc/cassandra-tls/tls-combined.pem
        truststore: /etc/cassandra-tls/ca.crt
      client_encryption_options:
        enabled: true
        optional: false
        require_client_auth: true
        ssl_context_factory: {class_name: org.apache.cassandra.security.PEMBasedSslContextFactory}
        keystore: /etc/cassandra-tls/tls-combined.pem
        truststore: /etc/cassandra-tls/ca.crt
---
# The operator creates the role. This Job creates the keyspace, and grants the role its permissions.
apiVersion: batch/v1
kind: Job
metadata: {name: cassandra-setup}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 999, fsGroup: 999, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: cqlsh
          image: docker.io/library/cassandra:5.0
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env:
            - {name: HOME, value: /tmp}
            - {name: SUPERUSER, valueFrom: {secretKeyRef: {name: cassandra-superuser, key: username}}}
            - {name: PASSWORD, valueFrom: {secretKeyRef: {name: cassandra-superuser, key: password}}}
          command: [bash, -ec]
          args:
            - |
              printf '%s\n' '[ssl]' certfile=/tls/ca.crt usercert=/tls/tls.crt userkey=/tls/tls.key >~/cqlshrc
              replication="{'class': 'NetworkTopologyStrategy', 'dc1': 3}"
              until cqlsh --cqlshrc ~/cqlshrc --ssl --username="$SUPERUSER" --password="$PASSWORD" cassandra-dc1-service -e "
                ALTER KEYSPACE system_auth WITH replication = $replication;
                CREATE KEYSPACE IF NOT EXISTS holdfast WITH replication = $replication;
                GRANT ALL PERMISSIONS ON KEYSPACE holdfast TO holdfast;
                GRANT SELECT ON KEYSPACE system_views TO holdfast;"
              do sleep 10; done
          volumeMounts: [{name: tls, mountPath: /tls, readOnly: true}]
      volumes: [{name: tls, secret: {secretName: cassandra-client-tls, defaultMode: 0440}}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: cassandra}
spec:
  podSelector: {matchLabels: {cassandra.datastax.com/cluster: cassandra}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {cassandra.datastax.com/cluster: cassandra}}}]
    - from: [{podSelector: {}}]
      ports: [{port: 9042}]
    # The management API. Name the operator's namespace.
    - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: cass-operator}}}]
      ports: [{port: 8080}]
    # Cassandra's metrics.
    - from: [{namespaceSelector: {}}]
      ports: [{port: 9000}]
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: cassandra-self}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: cassandra-ca}
spec:
  isCA: true
  commonName: cassandra-ca
  secretName: cassandra-ca
  duration: 87600h
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  issuerRef: {name: cassandra-self}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: cassandra}
spec: {ca: {secretName: cassandra-ca}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: cassandra-server}
spec:
  secretName: cassandra-server-tls
  commonName: cassandra
  dnsNames: [cassandra-dc1-service]
  usages: [digital signature, server auth, client auth]
  # Cassandra reads one file, with a PKCS #8 key and its certificate.
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8}
  additionalOutputFormats: [{type: CombinedPEM}]
  duration: 87600h
  issuerRef: {name: cassandra}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: cassandra-client}
spec:
  secretName: cassandra-client-tls
  commonName: holdfast
  usages: [digital signature, client auth]
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8}
  duration: 87600h
  issuerRef: {name: cassandra}
