fan-out: [sales-topic, mail-subscriber, loyalty-subscriber, idempotency-keys at loyalty, system.mailer.workers = 8]
