  reader: { kind: client, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, calls: { old-shop: { timeout: 1s }, cart: { timeout: 1s } } }
  migration:
    kind: migration
    plan: 10%, retired
  old-shop: { kind: service }
  cart: { kind: service }
