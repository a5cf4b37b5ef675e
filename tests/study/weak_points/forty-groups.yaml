# Measures the cost of `orrery weak-points`. Each request visits all 39 services.
orrery: 1
title: Forty
run_for: 60s
system:
  web: {kind: client, arrivals: poisson rate=100/s, calls: {s0: {timeout: 2s}}}
  s0: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s1: {timeout: 500ms}, s2: {timeout: 500ms}, s3: {timeout: 500ms}}}
  s1: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s4: {timeout: 500ms}, s5: {timeout: 500ms}, s6: {timeout: 500ms}}}
  s2: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s7: {timeout: 500ms}, s8: {timeout: 500ms}, s9: {timeout: 500ms}}}
  s3: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s10: {timeout: 500ms}, s11: {timeout: 500ms}, s12: {timeout: 500ms}}}
  s4: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s13: {timeout: 500ms}, s14: {timeout: 500ms}, s15: {timeout: 500ms}}}
  s5: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s16: {timeout: 500ms}, s17: {timeout: 500ms}, s18: {timeout: 500ms}}}
  s6: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s19: {timeout: 500ms}, s20: {timeout: 500ms}, s21: {timeout: 500ms}}}
  s7: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s22: {timeout: 500ms}, s23: {timeout: 500ms}, s24: {timeout: 500ms}}}
  s8: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s25: {timeout: 500ms}, s26: {timeout: 500ms}, s27: {timeout: 500ms}}}
  s9: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s28: {timeout: 500ms}, s29: {timeout: 500ms}, s30: {timeout: 500ms}}}
  s10: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s31: {timeout: 500ms}, s32: {timeout: 500ms}, s33: {timeout: 500ms}}}
  s11: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s34: {timeout: 500ms}, s35: {timeout: 500ms}, s36: {timeout: 500ms}}}
  s12: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms, calls: {s37: {timeout: 500ms}, s38: {timeout: 500ms}}}
  s13: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s14: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s15: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s16: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s17: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s18: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s19: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s20: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s21: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s22: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s23: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s24: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s25: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s26: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s27: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s28: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s29: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s30: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s31: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s32: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s33: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s34: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s35: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s36: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s37: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
  s38: {kind: service, count: 2, workers: 32, service_time: exponential mean=1ms}
