{ orrery: 1, title: A mistake } run_for
