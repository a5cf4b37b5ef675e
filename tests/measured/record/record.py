"""Records a case again, on loopback, and overwrites its measured.csv. Usage: record.py CASE.

Times are in milliseconds, except for ttl, keep_alive, leader_dies and the windows of the proxy cases.
`settings` have the product's own names and units.
"""
import importlib
import sys

ETCD = dict(recorder="etcd_cluster.failover", servers=3, settings={}, think=20, backoff=20, timeout=200, trials=50)
LEASE = dict(ETCD, recorder="etcd_cluster.lease", ttl=5)
WRITER = dict(think=50, backoff=50, timeout=200)
MONGODB = dict(WRITER, recorder="mongodb.failover", election=10000, heartbeat=2000, chaining=True, retryable=False,
               trials=30)
MONGODB_HANG = dict(MONGODB, fault="pause", chaining=False, retryable=True, trials=15)
REDIS = dict(WRITER, recorder="redis_cluster.failover", masters=3, replicas=1,
             settings={"cluster-node-timeout": 2000}, trials=50)
ZOOKEEPER = dict(WRITER, recorder="zookeeper.failover", tick=500)
PATRONI = dict(recorder="patroni_cluster.failover", servers=3, victim="primary",
               settings=dict(ttl=30, loop_wait=10, retry_timeout=10), think=100, backoff=100, timeout=2000, trials=25)
SLOW_BACKEND = dict(recorder="proxy.load", timeout=500, attempts=3, backends=3, workers=4, service=200, rate=9,
                    factor=5, slow=(10, 60), window=(10, 60), length=60, all_slow=False, trials=24)
STORM = dict(SLOW_BACKEND, proxy="haproxy", timeout=2000, backends=2, workers=2, factor=8, slow=(10, 20),
             window=(20, 140), length=140, all_slow=True, trials=144)
KUBERNETES = dict(recorder="kubernetes_cluster.supervised")

CASES = {
    "etcd-kill-3-nodes-1000ms": dict(ETCD, fault="kill", trials=300),
    "etcd-kill-5-nodes-1000ms": dict(ETCD, fault="kill", servers=5),
    "etcd-lease-5s": dict(LEASE, leader_dies=0),
    "etcd-lease-5s-leader-dies": dict(LEASE, leader_dies=2),
    "etcd-pause-3-nodes-1000ms": dict(ETCD, fault="pause"),
    "etcd-pause-3-nodes-2500ms": dict(ETCD, fault="pause",
                                      settings={"election-timeout": 2500, "heartbeat-interval": 250}),
    "etcd-stop-3-nodes-1000ms": dict(ETCD, fault="stop"),
    "haproxy-retries-500ms": dict(SLOW_BACKEND, proxy="haproxy"),
    "haproxy-storm-4-per-s": dict(STORM, rate=4),
    "haproxy-storm-6-per-s": dict(STORM, rate=6),
    "mongodb-kill-10s": dict(MONGODB, fault="kill"),
    "mongodb-pause-10s": MONGODB_HANG,
    "mongodb-pause-16s": dict(MONGODB_HANG, election=16000, heartbeat=3000),
    "mongodb-pause-3s": dict(MONGODB_HANG, election=3000, heartbeat=700),
    "mongodb-pause-4s": dict(MONGODB, fault="pause", election=4000, heartbeat=1000),
    "mongodb-stop-10s": dict(MONGODB, fault="stop"),
    "mosquitto-will-10s": dict(recorder="mosquitto.will", keep_alive=10, trials=100),
    "nginx-exported-500ms": dict(SLOW_BACKEND, proxy="nginx-export", attempts=1),
    "nginx-max-fails-500ms": dict(SLOW_BACKEND, proxy="nginx", default_max_fails=True),
    "nginx-retries-500ms": dict(SLOW_BACKEND, proxy="nginx"),
    "patroni-kill-ttl-30s": dict(PATRONI, fault="kill"),
    "patroni-stop-ttl-30s": dict(PATRONI, fault="stop"),
    "redis-kill-15000ms": dict(REDIS, fault="kill", settings={"cluster-node-timeout": 15000}, trials=30),
    "redis-kill-2000ms": dict(REDIS, fault="kill"),
    "redis-pause-2000ms": dict(REDIS, fault="pause"),
    "zookeeper-kill-tick-500ms": dict(ZOOKEEPER, fault="kill", trials=20),
    "zookeeper-pause-tick-500ms": dict(ZOOKEEPER, fault="pause", trials=30),
    "zookeeper-session-6s": dict(recorder="zookeeper.session", ttl=6, tick=2000, trials=50),
    **{f"kubernetes-{subject}-{number}": dict(KUBERNETES, trials=trials)
       for subject, numbers, trials in [("ready", range(1, 9), 12), ("restart", (1, 2, 3), 6), ("restart", (4, 5), 8),
                                        ("rollout", range(1, 6), 5), ("serving", range(1, 4), 3),
                                        ("scale", range(1, 6), 1)] for number in numbers},
}

if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1] not in CASES:
        sys.exit("\n".join([__doc__, *CASES]))
    name = sys.argv[1]
    module, function = CASES[name]["recorder"].split(".")
    first_port = 17000 + 50 * list(CASES).index(name)
    getattr(importlib.import_module(module), function)(dict(CASES[name], name=name, port=first_port))
