// One circuit breaker: its three states with the rules between them, its sliding window, and the latest calls.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/calls/breaker/breaker_state.h"
#include "parts/calls/breaker/counting_breaker.h"
#include "view/patterns/circuit_breaker/breaker_model.h"
#include "view/patterns/diagrams/recorded_diagram.h"

namespace orrery::picture::diagrams {

namespace {

constexpr std::size_t kCallCellsMax = 20;

class BreakerDiagram final : public RecordedDiagram {
 public:
  BreakerDiagram(const DiagramInput& input, NodeId caller, const GroupSpec& target, const BreakerSettings& settings)
      : RecordedDiagram(input, {}), caller_(caller), target_(target), settings_(settings), model_(input.file) {}

 private:
  enum class Outcome : std::uint8_t { succeeded, slow, failed, rejected };
  using Phase = BreakerPeriod;
  using Entry = view::BreakerLog::Calls::Entry;

  const view::BreakerLog& log() const { return model_.log(caller_, target_.nodes.front()); }
  Outcome outcome_of(const view::BreakerCall& call) const {
    if (call.isRejected) return Outcome::rejected;
    return call.hasFailed ? Outcome::failed : call.took > settings_.slow_call ? Outcome::slow : Outcome::succeeded;
  }

  void read_model() override;
  void draw(Canvas& canvas, RecordId now) const override;
  void draw_path(Canvas& canvas, const Phase& phase, RecordId now) const;
  void draw_states(Canvas& canvas, const Phase& phase) const;
  void draw_window(Canvas& canvas, const Phase& phase, RecordId now) const;
  void draw_calls(Canvas& canvas, double y, std::span<const Entry> calls, std::size_t slots) const;

  const NodeId caller_;
  const GroupSpec& target_;
  const BreakerSettings settings_;
  view::BreakerModel model_;
};

void BreakerDiagram::read_model() {
  const auto on_read = [&](const Record& record) {
    if (record.node == caller_) add_change(record.time);
  };
  while (model_.readOn(kEventsPerRead, on_read)) {
  }
}

void BreakerDiagram::draw(Canvas& canvas, RecordId now) const {
  const Phase phase = log().periods.at(now);
  canvas.title(fmt::format("The circuit breaker of {} is {}{}", name_of(caller_), breaker_state_text(phase.state),
                           phase.from() == Instant{} ? "" : " since " + time_text(phase.from())));
  draw_path(canvas, phase, now);
  draw_states(canvas, phase);
  draw_window(canvas, phase, now);
  canvas.text({0, 286, kWidth}, "Latest calls, oldest first (✓ succeeded, × failed, – rejected without being sent)",
              Ink::quiet);
  draw_calls(canvas, 307, log().calls.last(kCallCellsMax, now), 0);
}

void BreakerDiagram::draw_path(Canvas& canvas, const Phase& phase, RecordId now) const {
  constexpr Box kCaller{1, kTop, 210, 62}, kTarget{kWidth - 211, kTop, 210, 62};
  const std::int64_t sent = std::ssize(log().recorded.until(now));
  canvas.card(kCaller, {.title = name_of(caller_),
                        .condition = condition_of({&caller_, 1}, now),
                        .lines = {{counted(log().rejections.at(now), "call") + " rejected"}},
                        .subject = {.node = caller_}});
  canvas.card(kTarget, {.title = target_.name,
                        .condition = condition_of(target_.nodes, now),
                        .lines = {{fmt::format("{}, {} failed", counted(sent, "call"), log().failures.at(now))}},
                        .subject = {.node = target_.nodes.front()}});
  // A switch, as in a circuit diagram: current flows while it is closed.
  const bool is_open = phase.is_open();
  const bool is_probing = phase.state == BreakerState::half_open;
  const double y = kCaller.centre().y + 8;
  const Point hinge{290, y}, contact{350, y};
  const Colour colour{is_open ? Ink::refusing : is_probing ? Ink::undecided : Ink::good};
  canvas.line({{kCaller.right(), y}, hinge}, {Ink::serving}, 3);
  canvas.line({hinge, is_open ? Point{340, y - 33} : is_probing ? Point{349, y - 12} : contact}, colour, 4);
  canvas.arrow({contact, {kTarget.x, y}}, {is_open ? Ink::hairline : Ink::serving}, 3).is_dashed = is_probing;
  for (const Point end : {hinge, contact}) canvas.marker(end, Symbol::disc, 5, {Ink::text});
}

void BreakerDiagram::draw_states(Canvas& canvas, const Phase& phase) const {
  constexpr Box kClosed{1, 128, 124, 48}, kOpen{258, 128, 124, 48}, kHalfOpen{515, 128, 124, 48};
  const auto state = [&](const Box& box, BreakerState drawn, Ink ink, std::string meaning) {
    const bool is_current = phase.state == drawn;
    canvas.cell(box, is_current ? Colour{ink, 0, 0.2} : Colour{Ink::surface}, {is_current ? ink : Ink::hairline})
        .stroke_width = is_current ? 2 : 1;
    const Ink text = is_current ? Ink::text : Ink::quiet;
    canvas.text(box.line(0), std::string(breaker_state_text(drawn)), text, Align::centre).is_bold = true;
    canvas.text(box.line(1), std::move(meaning), text, Align::centre);
  };
  state(kClosed, BreakerState::closed, Ink::good, "calls pass");
  state(kOpen, BreakerState::open, Ink::refusing, "calls rejected");
  state(kHalfOpen, BreakerState::half_open, Ink::undecided, counted(settings_.half_open_calls, "probe call"));

  const auto rule = [&](std::vector<Point> points, const Box& label, std::string text) {
    canvas.arrow(std::move(points), {Ink::quiet}, 1.5);
    canvas.text(label, std::move(text), Ink::text, Align::centre);
  };
  const double percent = std::round(settings_.failure_rate * 1000) / 10;
  rule({kClosed.right_middle(), kOpen.left_middle()}, {kClosed.right(), 130, 133}, fmt::format("≥ {}% fail", percent));
  rule({{kOpen.right(), 140}, {kHalfOpen.x, 140}}, {kOpen.right(), 118, 133},
       settings_.wait_open_factor > 1 ? "after a wait" : "after " + time_text(Instant::at(settings_.wait_open)));
  rule({{kHalfOpen.x, 164}, {kOpen.right(), 164}}, {kOpen.right(), 167, 133}, fmt::format("≥ {}% fail", percent));
  const double left = kClosed.centre().x, right = kHalfOpen.centre().x;
  rule({{right, kHalfOpen.bottom()}, {right, 206}, {left, 206}, {left, kClosed.bottom() + 6}}, {left, 185, 200},
       fmt::format("< {}% of the probes fail", percent));
}

void BreakerDiagram::draw_window(Canvas& canvas, const Phase& phase, RecordId now) const {
  const auto size =
      static_cast<std::size_t>(phase.counts_probes() ? settings_.half_open_calls : settings_.window_calls);
  const auto window = log().window(static_cast<std::int64_t>(size), now);
  const auto count = [&](Outcome outcome) {
    return std::ranges::count(window, outcome, [&](const Entry& call) { return outcome_of(call.value); });
  };
  const std::int64_t slow = count(Outcome::slow);
  canvas.statement(
      {0, 224, kWidth},
      fmt::format(
          "{}: {}{}",
          phase.counts_probes() ? "Probe calls" : fmt::format("Sliding window of {} calls, oldest first", size),
          window.empty() ? "no result yet" : fmt::format("{} of {} failed", count(Outcome::failed), window.size()),
          slow > 0 ? fmt::format(", {} more were slow", slow) : ""));
  draw_calls(canvas, 246, window.last(std::min(window.size(), kCallCellsMax)), std::min(size, kCallCellsMax));
}

// Vacant cells fill the row up to `slots`.
void BreakerDiagram::draw_calls(Canvas& canvas, double y, std::span<const Entry> calls, std::size_t slots) const {
  constexpr std::pair<Ink, const char*> kLooks[] = {
      {Ink::good, "✓"}, {Ink::slow, "✓"}, {Ink::refusing, "×"}, {Ink::down, "–"}};  // by Outcome
  for (std::size_t n = 0; n < std::max(slots, calls.size()); ++n) {
    const Box box{1 + 32 * static_cast<double>(n), y, 29, 26};
    if (n >= calls.size()) {
      canvas.cell(box, {}, {Ink::quiet}).is_dashed = true;
      continue;
    }
    const auto& [ink, sign] = kLooks[static_cast<std::size_t>(outcome_of(calls[n].value))];
    canvas.cell(box, {ink, 0, 0.5}, {}, sign).event = calls[n].since;
  }
}

}  // namespace

std::vector<NamedDiagram> breaker_diagrams(const DiagramInput& input) {
  std::vector<NamedDiagram> made;
  for (const GroupSpec& group : input.system->groups())
    for (const Call& call : group.values.calls()) {
      if (!has_counting_breaker(call) || group.nodes.empty()) continue;
      const BreakerSettings settings(call.policies);
      made.push_back(
          {fmt::format("{}.{}", group.name, call.target),
           std::make_unique<BreakerDiagram>(input, group.nodes.front(), *input.system->find(call.target), settings)});
    }
  return made;
}

}  // namespace orrery::picture::diagrams
