retry-budget:
  - ambassador at checkout -> tax
  - retry-budget at tax-proxy -> tax
  - system.tax-proxy.calls.tax.timeout = 400ms
breaker:
  - ambassador at checkout -> tax
  - circuit-breaker at tax-proxy -> tax
  - system.tax-proxy.calls.tax.timeout = 400ms
