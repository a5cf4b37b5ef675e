#include "view/opening_time.h"

#include <catch2/catch.hpp>

namespace orrery::scene {

TEST_CASE("a run opens inside its first harm, or else inside its first fault, or else in its middle") {
  const auto at = [](int milliseconds) { return Instant::at(Duration::milliseconds(milliseconds)); };
  std::vector<RunFinding> findings;
  std::vector<FaultBar> faults;
  const auto opening = [&] { return opening_time(findings, faults, at(20'000)); };
  const auto add = [&](int from, int to) -> RunFinding& {
    return findings.emplace_back(RunFinding{.kind = Harm::failed_requests, .episodes = {{at(from), at(to)}}});
  };
  add(0, 400).basis = RunFinding::Basis::start_up;
  add(1000, 1100).is_minor = true;
  CHECK(opening() == at(10'000));
  faults.push_back({at(3000), Instant::max(), "crash of web", "crash", ""});
  CHECK(opening() == at(4000));
  add(8000, 18'000);
  CHECK(opening() == at(9000));
  add(5000, 5200);
  CHECK(opening() == at(5100));
}

}  // namespace orrery::scene
