experiment: 2
title: "Retry amplification: retries at three layers multiply"
story: >
  A request passes through three layers to a database that fails every call. The experiment compares four attempts at
  every layer with four attempts at one layer only.
scenario: composed/layered-retries
seeds: 1..10
measures:
  - requests of database per operations of user as number of database calls per request
  - errors of database per operations of user as number of database errors per request
source: >
  Arithmetic: four attempts at each of three layers give 4 x 4 x 4 database calls
published:
  - { stat: min, is: 64 }
  - { stat: max, is: 64 }
  - { measure: number of database errors per request, stat: min, is: 64 }
  - { measure: number of database errors per request, stat: max, is: 64 }
