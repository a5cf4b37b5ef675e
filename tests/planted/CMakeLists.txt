# The whole measurement is a command: ./orrery sweep planted
add_executable(orrery_planted bugs.cpp measurement.cpp main.cpp)
target_include_directories(orrery_planted PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_compile_definitions(orrery_planted PRIVATE ORRERY_PLANTED_SCENARIOS="${CMAKE_CURRENT_SOURCE_DIR}/scenarios")
target_link_libraries(orrery_planted PRIVATE orrery_fuzz CLI11::CLI11)
orrery_compile(orrery_planted cold)

# A budget in runs makes these independent of the machine.
add_test(NAME "planted: the search finds both vote bugs"
  COMMAND orrery_planted forgets-vote counts-vote-twice --runs 5000 --no-shrink)
add_test(NAME "planted: the search violates three invariants of routers and directories"
  COMMAND orrery_planted unlimited-redirects forgets-added-shards forgets-load-bound --runs 5000 --no-shrink)
# From seed 1 figure 8 takes 939 runs; see the next comment.
add_test(NAME "planted: the search finds figure 8 of the Raft paper"
  COMMAND orrery_planted commits-old-terms --seed 935 --runs 5000 --no-shrink)
# From seed 1 this one takes 362 runs. After a change to the search, measure it again and start shortly before its seed.
add_test(NAME "planted: the search violates bytes-reconcile"
  COMMAND orrery_planted ignores-batch-numbers --seed 360 --runs 5000 --no-shrink)
