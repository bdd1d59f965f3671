apiVersion: v2
name: holdfast
description: A highly available contact-center chat server that never loses an acknowledged message
type: application
version: 0.7.0
appVersion: "0.7.0"
kubeVersion: ">=1.30.0-0"
keywords: [chat, contact-center, cassandra, high-availability]
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/category: integration-delivery
