#include "engine/congestion_window.h"

#include "platform_fixture.h"

using namespace orrery;

TEST_CASE("CUBIC falls to 70% after a loss, and returns to its plateau after K seconds") {
  Cubic cubic(true);
  cubic.on_acknowledged(990, 0, 1e8, 1e6);
  REQUIRE(cubic.segments() == 1000);
  cubic.on_loss();
  REQUIRE(cubic.segments() == 700);
  // K is the cube root of 300 / 0.4, or 9.09 s.
  for (int round = 0; round < 182; ++round) {
    if (round == 91) CHECK(cubic.segments() == Approx(1000).margin(3));
    cubic.on_acknowledged(cubic.segments(), round * 1e8, 1e8, 1e6);
  }
  CHECK(cubic.segments() == Approx(1300).margin(40));
}

TEST_CASE("after timeouts, slow start runs from one segment to 70% of the old window") {
  Cubic cubic(true);
  cubic.on_timeout();
  cubic.on_timeout();
  for (const double expected : {1, 2, 4, 7}) {
    CHECK(cubic.segments() == expected);
    cubic.on_acknowledged(expected, 0, 1e8, 1e6);
  }
}

TEST_CASE("an idle window halves for each whole timeout, and never falls below the initial one") {
  for (const auto& [idle, expected] : {std::pair{1.0, 100}, {1.1, 50}, {2.5, 25}, {3.5, 12}, {1e9, 10}}) {
    Cubic cubic(true);
    cubic.on_acknowledged(90, 0, 1e8, 1e6);
    cubic.on_idle(idle, 1);
    CHECK(cubic.segments() == expected);
  }
  Cubic small(true);
  small.on_loss();
  small.on_idle(100, 1);
  CHECK(small.segments() == 7);
}

TEST_CASE("after an idle period, slow start runs to three quarters of the old window") {
  Cubic cubic(true);
  cubic.on_loss();
  while (cubic.segments() < 80) cubic.on_acknowledged(1, 0, 1e8, 80);
  cubic.on_idle(100, 1);
  for (const double expected : {10, 20, 40, 60}) {
    CHECK(cubic.segments() == expected);
    cubic.on_acknowledged(expected, 0, 1e8, 1e6);
  }
}

TEST_CASE("each flight occupies the window for a round trip, and the losses of one window reduce it once") {
  const StreamSpec stream{Duration::milliseconds(200), Duration::seconds(120), Duration::seconds(15)};
  const CongestionWindow::Path path{100e6, 1e9};
  CongestionWindow window(stream);
  for (const double now : {0.0, 50e6}) {
    REQUIRE(window.available(now, path, 1) >= 5 * kSegmentBytes);
    window.charge(now, 5 * kSegmentBytes, false);
    window.on_sent(now, kSegmentBytes, 4 * kSegmentBytes);
  }
  CHECK(window.available(99e6, path, 1) == 0);
  CHECK(window.opens_at() == 100e6);
  CHECK(window.available(100e6, path, 1) == 2 * kSegmentBytes);
  CHECK(window.available(150e6, path, 1) == 7 * kSegmentBytes);
}
