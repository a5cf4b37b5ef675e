  stock: { kind: service, data: key-value }
  page: { kind: read-model, follows: stock }
  db: { kind: database, count: 3 }
