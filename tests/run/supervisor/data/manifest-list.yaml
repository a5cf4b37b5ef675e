# The output of `kubectl get deploy,hpa -o yaml --show-managed-fields` at Kubernetes 1.34.3, with shorter managedFields.
orrery: 1
title: A List with a sidecar, an init container and an autoscaler
run_for: 20s
system:
  user: { kind: client, arrivals: constant rate=4/s, calls: { web: { timeout: 1s } } }
  web:
    kind: service
    service_time: 150ms
    left_out: [exec, initContainers, preStop]
    deployment:
      memory: { base: 100Mi }
      apiVersion: v1
      items:
      - apiVersion: apps/v1
        kind: Deployment
        metadata:
          annotations:
            kubectl.kubernetes.io/last-applied-configuration: |
              {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"web","namespace":"default"},"spec":{"minReadySeconds":0,"replicas":1,"selector":{"matchLabels":{"app":"web"}},"strategy":{"type":"Recreate"},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"affinity":{},"containers":[{"args":["--port","8080"],"command":["serve"],"image":"shop/app:1","lifecycle":{"preStop":{"exec":{"command":["/bin/sh","-c","sleep 3; kill -TERM 1"]}}},"name":"app","readinessProbe":{"exec":{"command":["true"]},"initialDelaySeconds":0,"successThreshold":0,"timeoutSeconds":2},"resizePolicy":[{"resourceName":"cpu","restartPolicy":"NotRequired"}],"resources":{"limits":{"cpu":"1","example.com/gpu":"1","memory":"1.5Gi"},"requests":{"cpu":"0.1","memory":"128Mi"}},"securityContext":{"readOnlyRootFilesystem":true},"terminationMessagePolicy":"FallbackToLogsOnError","tty":true}],"hostUsers":true,"hostname":"web","imagePullSecrets":[{"name":"registry"}],"initContainers":[{"image":"shop/migrate:1","name":"migrate"},{"args":["--port","8080"],"image":"shop/proxy:1","lifecycle":{"preStop":{"exec":{"command":["sleep","1"]}}},"livenessProbe":{"failureThreshold":5,"periodSeconds":0,"tcpSocket":{"port":8080},"terminationGracePeriodSeconds":1},"name":"proxy","ports":[{"containerPort":8080}],"resources":{"requests":{"cpu":"0.1","memory":"128Mi"}},"restartPolicy":"Always","startupProbe":{"failureThreshold":2,"initialDelaySeconds":2,"periodSeconds":0,"tcpSocket":{"port":8080},"timeoutSeconds":0},"stdin":true,"terminationMessagePath":"/end","tty":true,"workingDir":"/srv"}],"nodeSelector":{"disk":"ssd"},"priority":5,"serviceAccountName":"shop","shareProcessNamespace":true,"subdomain":"shop","volumes":[{"emptyDir":{},"name":"cache"}]}}}}
          creationTimestamp: "2027-01-05T15:08:40Z"
          generation: 1
          managedFields:
          - apiVersion: apps/v1
            fieldsType: FieldsV1
            fieldsV1:
              f:metadata:
                f:annotations:
                  .: {}
                  f:kubectl.kubernetes.io/last-applied-configuration: {}
            manager: kubectl-client-side-apply
            operation: Update
            time: "2027-01-05T15:08:40Z"
          name: web
          namespace: default
          resourceVersion: "74"
          uid: 946abe17-7253-4fa4-92a3-190de36ac7b2
        spec:
          progressDeadlineSeconds: 600
          replicas: 1
          revisionHistoryLimit: 10
          selector:
            matchLabels:
              app: web
          strategy:
            type: Recreate
          template:
            metadata:
              labels:
                app: web
            spec:
              affinity: {}
              containers:
              - args:
                - --port
                - "8080"
                command:
                - serve
                image: shop/app:1
                imagePullPolicy: IfNotPresent
                lifecycle:
                  preStop:
                    exec:
                      command:
                      - /bin/sh
                      - -c
                      - sleep 3; kill -TERM 1
                name: app
                readinessProbe:
                  exec:
                    command:
                    - "true"
                  failureThreshold: 3
                  periodSeconds: 10
                  successThreshold: 1
                  timeoutSeconds: 2
                resizePolicy:
                - resourceName: cpu
                  restartPolicy: NotRequired
                resources:
                  limits:
                    cpu: "1"
                    example.com/gpu: "1"
                    memory: 1536Mi
                  requests:
                    cpu: 100m
                    memory: 128Mi
                securityContext:
                  readOnlyRootFilesystem: true
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: FallbackToLogsOnError
                tty: true
              dnsPolicy: ClusterFirst
              hostUsers: true
              hostname: web
              imagePullSecrets:
              - name: registry
              initContainers:
              - image: shop/migrate:1
                imagePullPolicy: IfNotPresent
                name: migrate
                resources: {}
                terminationMessagePath: /dev/termination-log
                terminationMessagePolicy: File
              - args:
                - --port
                - "8080"
                image: shop/proxy:1
                imagePullPolicy: IfNotPresent
                lifecycle:
                  preStop:
                    exec:
                      command:
                      - sleep
                      - "1"
                livenessProbe:
                  failureThreshold: 5
                  periodSeconds: 10
                  successThreshold: 1
                  tcpSocket:
                    port: 8080
                  terminationGracePeriodSeconds: 1
                  timeoutSeconds: 1
                name: proxy
                ports:
                - containerPort: 8080
                  protocol: TCP
                resources:
                  requests:
                    cpu: 100m
                    memory: 128Mi
                restartPolicy: Always
                startupProbe:
                  failureThreshold: 2
                  initialDelaySeconds: 2
                  periodSeconds: 10
                  successThreshold: 1
                  tcpSocket:
                    port: 8080
                  timeoutSeconds: 1
                stdin: true
                terminationMessagePath: /end
                terminationMessagePolicy: File
                tty: true
                workingDir: /srv
              nodeSelector:
                disk: ssd
              priority: 5
              restartPolicy: Always
              schedulerName: default-scheduler
              securityContext: {}
              serviceAccount: shop
              serviceAccountName: shop
              shareProcessNamespace: true
              subdomain: shop
              terminationGracePeriodSeconds: 30
              volumes:
              - emptyDir: {}
                name: cache
        status: {}
      - apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata:
          annotations:
            kubectl.kubernetes.io/last-applied-configuration: |
              {"apiVersion":"autoscaling/v2","kind":"HorizontalPodAutoscaler","metadata":{"annotations":{},"name":"web","namespace":"default"},"spec":{"behavior":{"scaleUp":{"policies":[{"periodSeconds":40,"type":"Percent","value":100},{"periodSeconds":15,"type":"Pods","value":1},{"periodSeconds":40,"type":"Pods","value":1}],"selectPolicy":"Max","stabilizationWindowSeconds":0}},"maxReplicas":5,"metrics":[{"containerResource":{"container":"proxy","name":"cpu","target":{"averageUtilization":70,"type":"Utilization"}},"type":"ContainerResource"},{"resource":{"name":"memory","target":{"averageValue":"60Mi","type":"AverageValue"}},"type":"Resource"}],"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"web"}}}
          creationTimestamp: "2027-01-05T15:08:40Z"
          managedFields:
          - apiVersion: autoscaling/v2
            fieldsType: FieldsV1
            fieldsV1:
              f:metadata:
                f:annotations:
                  .: {}
                  f:kubectl.kubernetes.io/last-applied-configuration: {}
            manager: kubectl-client-side-apply
            operation: Update
            time: "2027-01-05T15:08:40Z"
          name: web
          namespace: default
          resourceVersion: "75"
          uid: 6722666f-351c-43bf-9991-a30d44e0349e
        spec:
          behavior:
            scaleDown:
              policies:
              - periodSeconds: 15
                type: Percent
                value: 100
              selectPolicy: Max
            scaleUp:
              policies:
              - periodSeconds: 40
                type: Percent
                value: 100
              - periodSeconds: 15
                type: Pods
                value: 1
              - periodSeconds: 40
                type: Pods
                value: 1
              selectPolicy: Max
              stabilizationWindowSeconds: 0
          maxReplicas: 5
          metrics:
          - containerResource:
              container: proxy
              name: cpu
              target:
                averageUtilization: 70
                type: Utilization
            type: ContainerResource
          - resource:
              name: memory
              target:
                averageValue: 60Mi
                type: AverageValue
            type: Resource
          minReplicas: 1
          scaleTargetRef:
            apiVersion: apps/v1
            kind: Deployment
            name: web
        status:
          currentMetrics: null
          desiredReplicas: 0
      kind: List
      metadata:
        resourceVersion: ""
  proxy: { kind: service, beside: web, deployment: { memory: { base: 10Mi } } }
