apiVersion: v2
name: stormglass
description: The machines of a Stormglass cluster, on a PostgreSQL that you provide
type: application
version: 2.0.0
appVersion: 2.0.0
kubeVersion: '>=1.25.0-0'
