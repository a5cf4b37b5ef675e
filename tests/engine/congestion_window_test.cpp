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

TEST_CASE("each flight occupies the window for a round trip, and the losses of one window reduce it once") {
  const StreamSpec stream{Duration::milliseconds(200), Duration::seconds(120), Duration::seconds(15)};
  const CongestionWindow::Path path{100e6, 1e9};
  CongestionWindow window(stream);
  for (const double now : {0.0, 50e6}) {
    REQUIRE(window.available(now, path, 1) >= 5 * kSegmentBytes);
    window.charge(now, 5 * kSegmentBytes, false);
    window.on_sent(kSegmentBytes, 4 * kSegmentBytes);
  }
  CHECK(window.available(99e6, path, 1) == 0);
  CHECK(window.opens_at() == 100e6);
  CHECK(window.available(100e6, path, 1) == 2 * kSegmentBytes);
  CHECK(window.available(150e6, path, 1) == 7 * kSegmentBytes);
}
