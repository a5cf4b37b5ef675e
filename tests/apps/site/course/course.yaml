orrery-course: 1
title: "Systems </script><b>& Söhne"
summary: A lecturer's own course.
units:
  - title: Week 1
    items:
      - { exercise: one/echo, summary: Due on Friday }
      - lesson: one/queues.yaml
      - { scenario: two/service.yaml, variant: few }
  - title: Week 2
    items:
      - scenario: leader-election/first-election
      - exercise: cqrs
      - scenario: one/service.yaml
