orrery_python_test("measured: the metrics of outages agree with the event log" delays_test.py)
orrery_python_test("measured: the report on medians" medians_test.py)
orrery_python_test("measured: the figures of a timeline" timeline_test.py)
orrery_python_test("measured: failovers agree with the real systems" compare.py
  ARGUMENTS etcd-kill-3 etcd-pause-3-nodes-2500 etcd-lease-5s-leader redis-kill-2000 patroni mongodb-kill mosquitto)
orrery_python_test("measured: ZooKeeper agrees with the real system" compare.py ARGUMENTS zookeeper)
orrery_python_test("measured: proxies agree with the real systems" compare.py
  ARGUMENTS nginx-retries nginx-max-fails haproxy-retries)
orrery_python_test("measured: the supervisor agrees with a real Kubernetes" compare.py
  ARGUMENTS kubernetes-ready-3 kubernetes-restart-3 kubernetes-serving-1 kubernetes-scale-4)
orrery_long_test("measured: the supervisor agrees with a real Kubernetes")
orrery_long_test("measured: ZooKeeper agrees with the real system")
orrery_long_test("measured: failovers agree with the real systems" nightly)
