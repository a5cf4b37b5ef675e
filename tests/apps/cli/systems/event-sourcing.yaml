  shop: { kind: command-handler, store: ledger, data: orders }
  ledger: { kind: event-store }
