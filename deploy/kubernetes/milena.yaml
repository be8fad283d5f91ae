# A cluster of three brokers, for Kubernetes 1.28 or later. It needs a PostgreSQL database, the secret "milena" and your own copy of the image:
# see docs/operate/kubernetes.md. Its listener is open to anyone. For production, use the Helm chart in deploy/helm/milena.

# Gives each broker its DNS name.
apiVersion: v1
kind: Service
metadata:
  name: milena-brokers
  labels:
    app.kubernetes.io/name: milena
spec:
  clusterIP: None
  # A broker becomes ready only after it has reached the others and caught up.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: milena
  ports:
    - name: kafka
      port: 9092
    - name: http
      port: 8080
---
# The bootstrap address of clients, and the console.
apiVersion: v1
kind: Service
metadata:
  name: milena
  labels:
    app.kubernetes.io/name: milena
spec:
  # A console session exists on one broker only.
  sessionAffinity: ClientIP
  selector:
    app.kubernetes.io/name: milena
  ports:
    - name: kafka
      port: 9092
    - name: http
      port: 8080
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: milena
  labels:
    app.kubernetes.io/name: milena
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: milena
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: milena
  labels:
    app.kubernetes.io/name: milena
spec:
  serviceName: milena-brokers
  replicas: 3
  # After an outage, all brokers start at once. An update restarts one at a time, from the highest id. Unless the feature gate
  # MaxUnavailableStatefulSet is on, it continues while a broker with a lower id is down, and no disruption budget applies to it.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: milena
  template:
    metadata:
      labels:
        app.kubernetes.io/name: milena
    spec:
      # Moving leadership takes 10 s at most; the rest is for flushing the logs.
      terminationGracePeriodSeconds: 120
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        # On OpenShift, remove runAsUser and fsGroup.
        runAsUser: 185
        fsGroup: 185
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: milena
      containers:
        - name: milena
          image: milena:0.6.0
          ports:
            - name: kafka
              containerPort: 9092
            - name: http
              containerPort: 8080
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: MILENA_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: MILENA_LISTENERS
              value: PLAINTEXT://:9092
            - name: MILENA_ADVERTISED_LISTENERS
              value: PLAINTEXT://$(POD_NAME).milena-brokers.$(POD_NAMESPACE).svc:9092
            - name: MILENA_DEFAULT_REPLICATION_FACTOR
              value: "3"
            - name: MILENA_MIN_INSYNC_REPLICAS
              value: "2"
            - name: MILENA_DATASOURCE_URL
              valueFrom:
                secretKeyRef:
                  name: milena
                  key: database-url
            - name: MILENA_DATASOURCE_USER
              valueFrom:
                secretKeyRef:
                  name: milena
                  key: database-user
            - name: MILENA_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: milena
                  key: database-password
            - name: MILENA_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: milena
                  key: admin-password
            - name: JAVA_OPTS
              value: -Xms1g -Xmx1g
          # Never fails a long log recovery: the container ends a start without progress.
          # The other probes begin once this one has passed. Until then, requests time out or return 404.
          startupProbe:
            httpGet:
              path: /milena/health/started
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 200000
          readinessProbe:
            httpGet:
              path: /milena/health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          # Fails only if threads of the broker hang, and never because of the database or other brokers.
          livenessProbe:
            httpGet:
              path: /milena/health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Memory beyond the heap holds network buffers, the segment cache and the page cache.
          resources:
            requests:
              cpu: "1"
              memory: 4Gi
            limits:
              memory: 4Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/milena
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 100Gi
