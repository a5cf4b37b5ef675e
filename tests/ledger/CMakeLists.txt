orrery_tests(ledger SOURCES key_history_test.cpp planted_test.cpp LINKS orrery_ledger orrery_run)
orrery_python_test("ledger: reports and verdicts" ledger_test.py)
orrery_python_test("ledger: final data" final_data_test.py)
orrery_python_test("ledger: damage" damage_test.py)
