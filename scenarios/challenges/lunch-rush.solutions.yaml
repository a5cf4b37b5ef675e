breaker: [circuit-breaker at app -> ratings]
