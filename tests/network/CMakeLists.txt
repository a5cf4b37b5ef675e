orrery_python_test("network: queueing" queueing_test.py)
orrery_python_test("network: faults" faults_test.py)
orrery_python_test("network: faults_matter" faults_matter.py)
orrery_python_test("network: congestion" congestion_test.py)
