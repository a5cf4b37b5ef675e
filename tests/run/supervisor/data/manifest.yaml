orrery: 1
title: A deployment in the words of Kubernetes
run_for: 40s
system:
  user: { kind: client, arrivals: constant rate=5/s, calls: { web: { timeout: 1s } } }
  web:
    kind: service
    service_time: 200ms
    deployment:
      start_time: 1s
      memory: { base: 100Mi }
      replicas: 2
      minReadySeconds: 1
      strategy:
        type: RollingUpdate
        rollingUpdate: { maxSurge: 50%, maxUnavailable: 0 }
      template:
        spec:
          terminationGracePeriodSeconds: 3
          containers:
            - name: web
              image: shop/web:1.2
              resources:
                requests: { cpu: "0.25", memory: 128M }
                limits: { cpu: 900m, memory: 1Gi }
              livenessProbe:
                tcpSocket: { port: 8080 }
                initialDelaySeconds: 2
                periodSeconds: 4
                successThreshold: 1
              readinessProbe:
                httpGet: { path: /ready, port: 8080 }
                periodSeconds: 1
                timeoutSeconds: 2
                successThreshold: 2
                failureThreshold: 1
              lifecycle:
                preStop:
                  exec: { command: [/bin/sh, -c, sleep 2] }
      autoscale: { metric_age: 0s }
      minReplicas: 2
      maxReplicas: 8
      metrics:
        - type: Resource
          resource:
            name: cpu
            target: { type: Utilization, averageUtilization: 70 }
      behavior:
        scaleDown: { stabilizationWindowSeconds: 20 }
        scaleUp:
          selectPolicy: Min
          policies:
            - { type: Pods, value: 1, periodSeconds: 10 }
            - { type: Percent, value: 200, periodSeconds: 60 }
faults:
  - { at: 17s, rolling-update: web }
knobs:
  - { path: system.web.deployment.readinessProbe.periodSeconds, values: [1, 5] }
  - { path: system.web.deployment.resources.limits.cpu, range: 300m..2 }
  - { path: system.web.deployment.rolling_update.max_surge, values: [1, 50%] }
