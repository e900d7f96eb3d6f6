apiVersion: v2
name: goto
description: A link shortener, as a single server or as several servers on an existing Cassandra cluster
type: application
version: 0.10.0
appVersion: 0.10.0
