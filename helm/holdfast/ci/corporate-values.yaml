# A corporate network: a company CA, a forward proxy, an IAM role, a shared volume and secret references.
store: cassandra
cassandra: {contactPoints: [demo-dc1-service], datacenter: dc1}
center: {secretName: holdfast-center}
secrets: {secretName: holdfast-secrets}
publicUrl: https://chat.example.com
files: {existingClaim: holdfast-files}
decisionLog: {existingClaim: holdfast-decisions}
export: {existingClaim: holdfast-export}
encryption:
  vault: {url: "https://vault.example.com:8200", key: holdfast, namespace: chat, secretName: holdfast-vault}
caBundle: {configMapName: company-ca}
proxy: {url: "http://proxy.example.com:3128", noProxy: [.corp.example.com]}
serviceAccount:
  annotations: {eks.amazonaws.com/role-arn: "arn:aws:iam::111122223333:role/holdfast"}
extraEnv: [{name: AWS_REGION, value: eu-central-1}]
extraEnvFrom: [{secretRef: {name: more-variables}}]
extraVolumes: [{name: scanner, persistentVolumeClaim: {claimName: clamd-socket}}]
extraVolumeMounts: [{name: scanner, mountPath: /run/clamav}]
learners: {enabled: true}
edges:
  enabled: true
  secretName: holdfast-edge
  extraEnv: [{name: TZ, value: UTC}]
services:
  public: {type: LoadBalancer, sessionAffinity: ClientIP, externalTrafficPolicy: Local}
