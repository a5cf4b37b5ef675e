# How much each part of sim/ is optimised, and which headers are precompiled for it (orrery_profile in targets.cmake).
# A change to a listed header rebuilds its whole profile, so list only headers that many of its units include.

if(EMSCRIPTEN)
  # Every visitor downloads the code.
  set(hot_level -Os)
  set(warm_level -Os)
  set(cold_level -Oz)
else()
  set(hot_level -O2)
  set(warm_level -O1)
  set(cold_level -O1)
endif()
# A profile tells which of this code deserves the optimiser's time.
if(pgo_options)
  set(warm_level -O2)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT EMSCRIPTEN)
  # The optimiser spends most of its time on inlined code. With these limits it inlines only the smallest functions.
  list(APPEND cold_level "SHELL:-mllvm -inline-threshold=25" "SHELL:-mllvm -inlinehint-threshold=25")
endif()

set(common_headers <algorithm> <array> <cmath> <deque> <filesystem> <functional> <map> <memory> <optional> <set> <span>
  <string> <variant> <vector> <fmt/format.h> <fmt/ranges.h> <tl/expected.hpp>
  base/core/node.h base/core/value_text.h parts/kit/pattern.h)
set(service_headers engine/faults/command_offers.h engine/faults/fault_effects.h parts/kit/checked_nodes.h parts/kit/measure.h
  parts/calls/call_events.h parts/calls/caller_set.h parts/calls/policies.h parts/data/data.h
  parts/data/journal.h parts/data/synced_disk.h parts/events/event_reader.h parts/server/server.h)
set(run_headers <fstream> <sstream> <nlohmann/json.hpp> patterns/registry.h run/launch.h run/run.h scenario/loader.h)
set(scene_headers run/run_file/closing.h view/cards/content_reader.h view/claim/claim.h
  view/patterns/diagrams/recorded_diagram.h view/patterns/panels/panel_kinds.h)

# The engine and the services, in which a run spends most of its time.
orrery_profile(hot OPTIMISE ${hot_level} HEADERS ${common_headers})
# The patterns and the other code that handles the events of a run.
orrery_profile(warm OPTIMISE ${warm_level} HEADERS ${common_headers} ${service_headers})
# Code that runs before or after the simulation.
orrery_profile(cold OPTIMISE ${cold_level} HEADERS ${common_headers} ${run_headers})
# The same for the code that shows a recorded run, which the first build does not need.
orrery_profile(scene OPTIMISE ${cold_level} HEADERS ${common_headers} ${run_headers} ${scene_headers})
