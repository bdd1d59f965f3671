// The process that holds the namespaces of a pod.
module holdfast.dev/xtask/k8s/pause

go 1.27.0
