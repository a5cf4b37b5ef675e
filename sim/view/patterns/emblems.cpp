#include "view/patterns/emblems.h"

#include <algorithm>
#include <cmath>

#include "view/scene/sheet.h"

namespace orrery::picture {
namespace {

class EmblemSheet {
 public:
  EmblemSheet& node(Point centre, Ink ink = Ink::surface, Point size = {42, 28}, const char* text = "") {
    const scene::Rect area{centre.x - size.x / 2, centre.y - size.y / 2, size.x, size.y};
    sheet_.box(area, 7, {Ink::surface});
    Shape& outline = sheet_.box(area, 7, scene::tinted(ink), {ink == Ink::surface ? Ink::quiet : ink, 0, 0.8});
    outline.stroke_width = 2;
    outline.is_dashed = ink == Ink::down;
    sheet_.text({centre.x, centre.y}, {text}, {20, true}, Align::centre);
    return *this;
  }

  // A curve that is horizontal at both ends.
  EmblemSheet& flow(Point from, Point to, Ink ink, double width = 4) {
    constexpr int kSteps = 16;
    view::Polyline points(kSteps + 1);
    for (int step = 0; step <= kSteps; ++step) {
      const double share = 1.0 * step / kSteps;
      points[step] = {std::lerp(from.x, to.x, share), std::lerp(from.y, to.y, share * share * (3 - 2 * share))};
    }
    sheet_.line(points, {ink}, width).is_dashed = ink == Ink::refusing || ink == Ink::in_charge;
    return *this;
  }

  EmblemSheet& line(view::Vec2 from, view::Vec2 to, Ink ink) {
    sheet_.line({from, to}, {ink}, 3);
    sheet_.dot(from, 6, {ink});
    return *this;
  }

  EmblemSheet& log(double left, int entries, Ink ink) {
    for (int entry = 0; entry < entries; ++entry) sheet_.box({left + 23 * entry, 49, 20, 22}, 5, {ink, 0, 0.7});
    return *this;
  }

  EmblemSheet& ring() {
    for (int owner = 0; owner < 4; ++owner) {
      Shape& arc = sheet_.dot({135, 60}, 37, {});
      arc.form = Form::arc;
      arc.stroke = {Ink::owner, owner};
      arc.stroke_width = 13;
      arc.from_turn = 0.25 * owner + 0.005;
      arc.to_turn = arc.from_turn + 0.24;
    }
    return *this;
  }

  Diagram finish() { return sheet_.finish(1); }

 private:
  scene::Sheet sheet_{{0, 0, 270, 120}};
};

std::vector<Emblem> drawn_emblems() {
  using enum Ink;
  EmblemSheet election, breaker, ambassador, sharding, topic, views, events, strangler;
  for (const Point follower : {Point{56, 30}, Point{56, 90}, Point{214, 90}})
    election.line({135, 60}, {follower.x, follower.y}, in_charge).node(follower);
  election.node({135, 60}, in_charge, {50, 32}).node({214, 30}, down);
  breaker.flow({40, 60}, {113, 60}, serving).line({113, 60}, {151, 34}, refusing).line({157, 60}, {230, 60}, down);
  breaker.node({40, 60}).node({230, 60}, refusing);
  ambassador.node({69, 60}, quiet, {112, 52}).flow({44, 60}, {125, 60}, serving);
  ambassador.flow({125, 60}, {208, 30}, refusing).flow({125, 60}, {208, 90}, serving);
  ambassador.node({44, 60}).node({98, 60}, serving, {34, 28}).node({228, 30}, refusing).node({228, 90});
  sharding.flow({60, 34}, {102, 34}, in_charge, 3).ring();
  sharding.node({42, 34}, in_charge).node({52, 90}).node({218, 34}).node({218, 90});
  topic.flow({28, 60}, {76, 60}, serving).flow({188, 60}, {218, 30}, serving).flow({155, 73}, {218, 92}, serving);
  topic.log(76, 5, good).node({28, 60}).node({238, 30}).node({238, 92}, in_charge);
  views.flow({60, 60}, {160, 28}, good).flow({60, 60}, {160, 92}, serving).flow({196, 42}, {196, 78}, in_charge);
  views.node({40, 60}).node({196, 28}, good, {74, 28}).node({196, 92}, serving, {74, 28});
  events.log(18, 5, good).log(133, 1, in_charge).flow({160, 60}, {200, 60}, down, 3);
  events.node({226, 60}, surface, {56, 42}, "70");
  strangler.flow({58, 60}, {166, 32}, down, 3).flow({58, 60}, {166, 88}, good, 8).node({38, 60});
  strangler.node({208, 32}, quiet, {86, 42}).node({185, 88}, good, {40, 28}).node({231, 88}, good, {40, 28});
  return {{"leader-election", "Who takes over when the leader dies?", election.finish()},
          {"circuit-breaker", "How do you stop calling a failing service?", breaker.finish()},
          {"ambassador", "Who retries, so that the application need not?", ambassador.finish()},
          {"sharding", "Which keys move when a shard is added?", sharding.finish()},
          {"publish-subscribe", "What happens when a consumer falls behind?", topic.finish()},
          {"cqrs", "Why can you not read your own write?", views.finish()},
          {"event-sourcing", "How is state rebuilt from its history?", events.finish()},
          {"strangler-fig", "How do you leave a monolith without an outage?", strangler.finish()}};
}

}  // namespace

const std::vector<Emblem>& emblems() {
  static const std::vector<Emblem> all = drawn_emblems();
  return all;
}

const Emblem* emblem_of(std::string_view pattern) {
  const auto found = std::ranges::find(emblems(), pattern, &Emblem::pattern);
  return found != emblems().end() ? &*found : nullptr;
}

}  // namespace orrery::picture
