orrery_python_test("call_graph: callbacks" callbacks_test.py)
orrery_python_test("call_graph: fifty services" fifty_services_test.py)
