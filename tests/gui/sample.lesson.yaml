# One step of each type. The markup must be shown as text.
lesson: 1
title: "Votes & <b>chunks</b>"
summary: Every type of step.
minutes: 5
goals: [Predict the leader., Count the chunks that move.]
runs:
  three: { scenario: leader-election/first-election }
  ring: { scenario: sharding/first-rebalance, variant: ring, title: Consistent hashing }
  modulo: { scenario: sharding/first-rebalance, variant: modulo, title: Modulo hashing }
moments:
  campaign: { event: campaign_started }
  winner: { event: became_leader }
steps:
  - title: The first timeout
    run: three
    from: start
    stop: campaign
    view: [stage, panel election]
    highlight: { nodes: "{campaign.node}" }
    say: "{campaign.node} heard from no leader, so it asks for <i>votes</i>."
    notes: The timeouts are random.
  - say: Each server has one vote in a term.
    ask:
      question: Which server becomes the leader?
      choices: { nodes: server }
      answer: "{winner.node}"
      reveal: winner
      highlight: { nodes: "{winner.node}" }
      explanation: "{winner.node} collected a majority."
  - title: Adding a shard
    compare: [modulo, ring]
    from: resharding_began
    stop: resharding_ended
    figures: { Chunks moved: "{ranges_moved of directory}" }
    say: The ring moves fewer chunks.
  - run: ring
    say: A third shard has joined.
    ask:
      question: Which statements hold?
      multiple: true
      choices:
        - { text: Some chunks moved & no request failed, when: "{ranges_moved of directory} > 0" }
        - { text: All chunks moved, when: "{ranges_moved of directory} == 12", feedback: Most stay where they are. }
        - { text: Fewer than half moved, when: "{ranges_moved of directory} < 6" }
      explanation: Only the new shard's chunks move.
  - title: Move less
    run: modulo
    say: Move at most four chunks.
    figures: { Chunks moved: "{ranges_moved of directory}" }
    try:
      goal: "{ranges_moved of directory} <= 4"
      knobs: [{ path: system.directory.placement, label: Placement, values: [modulo, ring points=1] }]
      commands: [{ label: Slow down a shard, fault: { at: 1s, pause: shard-1, for: 10ms } }]
      hint: Which placement keeps most keys in place?
      explanation: The ring keeps most keys in place.
  - title: Summary
    say: Two placements.
    table: [[Placement, Moves, Used by], [Modulo, Most of the chunks, Simple caches], [Ring, One share, Cassandra]]
