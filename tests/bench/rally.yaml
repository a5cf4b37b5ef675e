orrery: 1
title: Two program nodes pass a message back and forth
run_for: 60s
system:
  server: { kind: program, count: 2 }
