orrery: 1
title: "Saga: a compensation overtakes the step that it should undo"
story: >
  A step takes 10 s and times out after 5 s. Its compensation finds nothing to undo, and the step then succeeds, so one
  booking is cancelled and the other stands. The cure is a mark that makes the late step fail
  (apache/servicecomb-pack #346).
run_for: 60s
system:
  user: { kind: client, operation: book, value: 1, keys: increasing, arrivals: constant rate=12/min, calls: { booking: { timeout: 20s } } }
  booking:
    kind: service
    workers: 8
    calls: { car: { timeout: 1s }, hotel: { timeout: 5s } }
    handles:
      book: { steps: [{ call: car, operation: put, undo: delete }, { call: hotel, operation: put, undo: delete }] }
  car: { kind: database, deduplicate: true }
  hotel: { kind: service, data: key-value, workers: 8, handles: { put: { service_time: 10s } }, deduplicate: true }
variants:
  - { id: incident }
  - { id: cure, set: { system.hotel.remembers_undo: true } }
  - { id: only-refusals, set: { system.booking.handles.book.undo_on: refusal } }
  - { id: patient, set: { system.booking.calls.hotel.timeout: 15s } }
expect:
  - { invariants: all }
  - { invariants: all-or-undone, is: violated, variant: incident }
  - { invariants: all-or-undone, is: violated, variant: only-refusals }
  - { metric: sagas_undone, of: booking, at_least: 10, variant: cure }
  - { metric: sagas_done, of: booking, at_least: 9, variant: patient }
accept: [wrong data at hotel, failed requests at user]
