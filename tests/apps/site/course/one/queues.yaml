lesson: 1
title: Queues
summary: A service pauses.
goals: [Predict the effect of a pause.]
exercise: echo
runs:
  calm: { title: Calm, scenario: service.yaml, variant: many }
  paused:
    title: Paused
    scenario: service.yaml
    variant: few
    seed: 7
    set: { system.web.workers: 2 }
    faults: [{ at: 500ms, pause: web, for: 300ms }]
steps:
  - title: A pause
    run: paused
    stop: { at: start, plus: 1s }
    notes: Words for the lecturer alone
    ask: { question: "Do requests time out?", choices: [Some, Not one], answer: Some, explanation: The pause is too long. }
  - { title: Both, compare: [calm, paused], stop: { at: start, plus: 1s }, say: Compare them. }
