# Graded with --seeds 918273645..918273649
orrery-exercise: 1
title: Answer every request
group: echo
stages:
  - { id: answer, title: Answer, scenario: answer.yaml, points: 10, seeds: 1..2 }
