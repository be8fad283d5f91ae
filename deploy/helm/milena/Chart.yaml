apiVersion: v2
name: milena
description: A cluster of Milena brokers, with Kafka Connect and streaming SQL in pods of their own
type: application
version: 0.6.0
appVersion: 0.6.0
# A broker's id is the label apps.kubernetes.io/pod-index.
kubeVersion: ">=1.28.0-0"
