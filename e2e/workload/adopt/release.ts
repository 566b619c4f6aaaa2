/** A small, typical hand-written StatefulSet with its Service and a Secret. */
export const RELEASE = `
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: prod }
spec:
  replicas: 3
  serviceName: db
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - name: server
          image: example/server:1
          args: ['--primary=db-0.db.prod.svc.cluster.local:5432']
          ports: [{ name: sql, containerPort: 5432 }]
          envFrom: [{ secretRef: { name: db } }]
          readinessProbe: { tcpSocket: { port: sql } }
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 8G } } }
---
apiVersion: v1
kind: Service
metadata: { name: db, namespace: prod }
spec: { clusterIP: None, selector: { app: db }, ports: [{ name: sql, port: 5432 }] }
---
apiVersion: v1
kind: Secret
metadata: { name: db, namespace: prod }
stringData: { PASSWORD: FAKE-in-secret }
`;
