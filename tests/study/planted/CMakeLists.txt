# The whole measurement is a command: ./orrery sweep planted
add_executable(orrery_planted bugs.cpp measurement.cpp main.cpp)
target_include_directories(orrery_planted PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(orrery_planted PRIVATE orrery_study orrery_locations CLI11::CLI11)
orrery_compile(orrery_planted cold)

# A budget in runs makes these independent of the machine. Each search starts shortly before the seed at which it finds
# its bug; after a change to the search, take that seed from `./orrery sweep planted BUG` again.
foreach(bug_and_seed forgets-vote:13 counts-vote-twice:204 commits-old-terms:937 unlimited-redirects:5
                     forgets-added-shards:259 forgets-load-bound:9 ignores-batch-numbers:693)
  string(REPLACE ":" ";--seed;" arguments ${bug_and_seed})
  list(GET arguments 0 bug)
  add_test(NAME "planted: the search finds ${bug}" COMMAND orrery_planted ${arguments} --runs 5000 --no-shrink)
endforeach()
