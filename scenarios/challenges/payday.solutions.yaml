outbox-and-patient-calls:
  - outbox
  - idempotency-keys
  - dead-letters
  - retry at payer -> bank
  - system.payer.calls.bank.retry.max_attempts = 6
  - leader-election
event-sourcing-and-work-queue:
  - event-log
  - work-queue
  - idempotency-keys
  - dead-letters
  - system.payer.max_attempts = 60
  - leader-election
