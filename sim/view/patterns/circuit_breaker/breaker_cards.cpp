// A circuit breaker in the scene: a switch on its link, and its window of calls in the caller's card.
#include <cmath>

#include <fmt/format.h>

#include "parts/calls/breaker/breaker_settings.h"
#include "parts/calls/call_events.h"
#include "view/claim/claim.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/circuit_breaker/breaker_model.h"

namespace orrery::scene {
namespace call_cards {
namespace {

// One breaker at one moment.
struct BreakerView {
  NodeId caller = kNoNode;
  BreakerPeriod phase = {};
  std::int64_t trips = 0, reopenings = 0;
  std::span<const view::BreakerLog::Calls::Entry> window = {};
  std::int64_t calls = 0, failed = 0, slow = 0, late = 0;
  RecordId opened{};  // the latest opening, if it is among the last few changes

  LinkNote::Switch position() const {
    if (phase.is_open()) return LinkNote::Switch::open;
    return phase.state == BreakerState::half_open ? LinkNote::Switch::half_open : LinkNote::Switch::closed;
  }
  bool is_closed() const { return position() == LinkNote::Switch::closed; }
  Ink ink() const {
    return is_closed() ? Ink::quiet : position() == LinkNote::Switch::open ? Ink::refusing : Ink::undecided;
  }
  std::string evidence() const {
    if (phase.began.name == calls::kBreakerOverdue.id()) return "the probes took too long";
    if (late > 0) return phrase::count(late, "late answer") + " to old calls counted as probes";
    return fmt::format("{} of {} {}", std::max(failed, slow),
                       phrase::count(calls, phase.counts_probes() ? "probe" : "call"),
                       slow <= failed ? "failed"
                       : slow == 1    ? "was slow"
                                      : "were slow");
  }
};

class BreakerCards final : public Contributor {
 public:
  explicit BreakerCards(const RunInput& input)
      : input_(input), claimed_(claimed_figure(input.scenario).subject), model_(input.file) {
    for (const GroupSpec& group : input.system.groups())
      for (const Link& link : group.links) {
        if (link.call == nullptr) continue;
        const bool is_declared = link.call->policies.has("breaker");
        links_.push_back({&group, link.to, is_declared ? BreakerSettings(link.call->policies) : BreakerSettings(),
                          is_declared, link.call->policies.has("fallback")});
      }
  }

  void refresh() override {
    constexpr std::size_t kBatch = 16'384;
    while (model_.readOn(kBatch)) {
    }
  }

  void add(const run_file::Frame& frame, Content& content) override {
    for (const Guarded& link : links_) {
      if (!link.is_declared && reconfiguration_of(input_, *link.from, frame.event) == nullptr) continue;
      if (link.settings.per != BreakerPer::endpoint) {
        show(link, kNoNode, frame, content);
        continue;
      }
      for (const NodeId endpoint : link.to->nodes) show(link, endpoint, frame, content);
    }
  }

 private:
  struct Guarded {
    const GroupSpec *from, *to;
    BreakerSettings settings;
    bool is_declared;  // otherwise only a reconfiguration can add a breaker
    bool has_fallback;
  };
  static constexpr std::int64_t kCellsMax = 10;

  BreakerView view_of(const Guarded& link, NodeId caller, NodeId endpoint, RecordId now) const {
    const BreakerSettings& settings = link.settings;
    const bool is_shared = settings.per == BreakerPer::caller && !model_.log(caller, kNoNode).recorded.is_empty();
    const view::BreakerLog& log =
        model_.log(caller, is_shared || endpoint != kNoNode ? endpoint : link.to->nodes.front());
    BreakerView view{caller, log.periods.at(now), log.trips.at(now), log.reopenings.at(now)};
    for (const auto& [event, phase] : log.periods.last(3, now))
      if (phase.state == BreakerState::open) view.opened = event;
    const Record& change = view.phase.began;
    const auto counted = change.as<calls::BreakerTransition>();
    const bool is_open = view.phase.state == BreakerState::open;
    const std::int64_t size = view.phase.counts_probes() ? settings.half_open_calls
                              : settings.window_time     ? kCellsMax
                                                         : settings.window_calls;
    view.window = is_open ? log.window(counted.calls, change.id) : log.window(size, now);
    for (const auto& [event, call] : view.window) {
      ++view.calls;
      view.failed += call.hasFailed ? 1 : 0;
      view.slow += call.took > settings.slow_call ? 1 : 0;
      view.late += call.isLate ? 1 : 0;
    }
    if (is_open)
      std::tie(view.calls, view.failed, view.slow) = std::tuple(counted.calls, counted.failed, counted.slow_count());
    // Only the slow calls explain this opening.
    if (is_open && view.slow > 0 && view.calls > 0 && !reaches(view.failed, view.calls, settings.failure_rate))
      view.failed = 0;
    return view;
  }

  static Part window_part(const BreakerView& view, const BreakerSettings& settings, const std::string& prefix) {
    Part part{Part::Type::bar, {view.evidence(), view.ink()}};
    const bool is_probing = view.phase.state == BreakerState::half_open;
    if (is_probing && view.failed + view.late == 0)
      part.label.text = fmt::format("{} of {} answered", view.calls, phrase::count(settings.half_open_calls, "probe"));
    part.label.text.insert(0, prefix.empty() && view.is_closed() ? "breaker: " : prefix);
    if (view.calls > kCellsMax) {
      part.type = Part::Type::gauge;
      part.value = static_cast<double>(std::max(view.failed, view.slow)) / static_cast<double>(view.calls);
      return part;
    }
    for (const auto& [event, call] : view.window)
      part.items.push_back(
          {.text = call.hasFailed                   ? "✗"
                   : call.took > settings.slow_call ? ""
                                                    : "✓",
           .colour = {call.hasFailed                   ? Ink::refusing
                      : call.took > settings.slow_call ? Ink::slow
                                                       : Ink::good},
           .tip = fmt::format("{} after {}", call.hasFailed ? "failed" : "succeeded", phrase::duration(call.took))});
    if (is_probing)
      part.items.resize(static_cast<std::size_t>(std::min(kCellsMax, settings.half_open_calls)),
                        {.colour = {Ink::undecided}, .style = Item::Style::pending});
    else if (view.is_closed())
      part.items.resize(static_cast<std::size_t>(std::clamp(settings.window_calls, view.calls, kCellsMax)),
                        {.colour = {Ink::quiet}, .style = Item::Style::pending});
    return part;
  }

  std::string switch_text(const Guarded& link, const BreakerView& view, const run_file::Frame& frame) const {
    std::string text = (link.from->values.calls().size() > 1 ? link.to->name + " breaker " : "breaker ") +
                       phrase::spaced(breaker_state_text(view.phase.state));
    if (view.phase.state != BreakerState::open || reconfiguration_of(input_, *link.from, frame.event) != nullptr)
      return text;
    const BreakerSettings& settings = link.settings;
    const double wait =
        std::min(settings.wait_open.seconds() * std::pow(settings.wait_open_factor, view.phase.probings),
                 settings.wait_open_cap.value_or(Duration::max()).seconds());
    const double left = wait - (frame.time - view.phase.from()).seconds();
    return left > 0 ? fmt::format("{}, probes in {:.1f} s", text, std::max(0.1, left)) : text + ", next call probes";
  }

  // What follows "The breaker"; empty while it is closed and all is well.
  static std::string predicate(const BreakerView& view, const BreakerSettings& settings, Instant time) {
    constexpr Duration kNews = Duration::seconds(2);
    const Duration age = time - view.phase.from();
    switch (view.phase.state) {
      case BreakerState::open:
        return fmt::format("is open{}: {}", view.phase.counts_probes() ? " again" : "", view.evidence());
      case BreakerState::half_open:
        return age > kNews ? fmt::format("has been half-open for {}, waiting for probes", phrase::duration(age))
                           : "is half-open: a few probes test for recovery";
      case BreakerState::forced_open: return "is forced open by an operator";
      case BreakerState::disabled: return "is disabled and lets every call through";
      case BreakerState::metrics_only: return "only measures and lets every call through";
      case BreakerState::closed: break;
    }
    if (view.phase.began.name == calls::kBreakerClosed.id() && age < kNews)
      return "has closed again: enough probes succeeded";
    if (view.failed + view.slow == 0) return {};
    const bool is_below =
        !settings.window_time && view.slow == 0 && !reaches(view.failed, view.calls, settings.failure_rate);
    return "is still closed: " + view.evidence() +
           (is_below ? ", below its threshold of " + phrase::percent(settings.failure_rate) : "");
  }

  static bool is_ignoring_slowness(const BreakerView& view, const BreakerSettings& settings) {
    constexpr Duration kSlow = Duration::milliseconds(250);
    return settings.slow_call > kSlow && 2 * std::ranges::count_if(view.window, [&](const auto& call) {
                                           return call.value.took > kSlow;
                                         }) > view.calls;
  }

  static double error_rate_of(const GroupSpec& group) {
    const auto has_own = [](const steps::Handler& handler) { return handler.error_rate.has_value(); };
    if (std::ranges::any_of(group.handlers, has_own)) return 0;  // it depends on the mix
    return group.kind->name == "service" ? group.values.number("error_rate") : 0;
  }

  // The tail of a binomial distribution.
  static void say_chance_of_reopening(const Guarded& link, Content& content) {
    const double rate = error_rate_of(*link.to);
    const std::int64_t probes = link.settings.half_open_calls;
    if (rate <= 0 || rate >= 1) return;
    double closes = 0, term = std::pow(1 - rate, probes);
    std::int64_t failed = 0;
    for (; failed < probes && !reaches(failed, probes, link.settings.failure_rate); ++failed) {
      closes += term;
      term *= static_cast<double>(probes - failed) / static_cast<double>(failed + 1) * rate / (1 - rate);
    }
    std::erase_if(content.conditions, [](const Condition& one) { return one.rank == Condition::Rank::failing; });
    content.conditions.push_back(
        {Condition::Rank::failing,
         fmt::format("{} fails {} of calls at random. A breaker reopens if {} of {} probes fail, with probability {}",
                     link.to->name, phrase::percent(rate), failed, probes, phrase::percent(1 - closes)),
         link.to->name});
  }

  // The breakers of all the running nodes of a group on the target, or on one endpoint of it.
  struct Breakers {
    const Guarded& link;
    NodeId endpoint;
    const std::vector<BreakerView>& views;
    const BreakerView& worst;
    const std::string& target;
    bool is_subject;  // of the scene, which then describes it even while it is closed
  };

  void show(const Guarded& link, NodeId endpoint, const run_file::Frame& frame, Content& content) const {
    std::vector<BreakerView> views;
    for (const NodeId caller : link.from->nodes)
      if (frame.state.nodes[index(caller)].up) views.push_back(view_of(link, caller, endpoint, frame.event));
    if (views.empty()) return;
    if (claimed_ == "reopening_rate" && input_.marks.inForce(frame.event).empty())
      say_chance_of_reopening(link, content);
    const BreakerView& worst = *std::ranges::max_element(
        views, {}, [](const BreakerView& view) { return std::pair(view.position(), view.failed + view.slow); });
    if (!link.is_declared && worst.is_closed() && worst.calls == 0) return;
    const bool is_subject = endpoint == kNoNode && is_small(input_.system);
    const Activity& activity = input_.activity->at(frame);
    // The breaker of a caller that has nothing to do stays as it was, and explains nothing.
    const bool is_idle = !is_small(input_.system) && activity.count(calls::kAttempted, link.from->nodes) +
                                                             activity.count(calls::kBreakerRefused, link.from->nodes) ==
                                                         0;
    const std::string& target = endpoint == kNoNode ? link.to->name : phrase::node(input_.file, endpoint);
    const Breakers breakers{link, endpoint, views, worst, target, is_subject};
    show_on_cards(breakers, frame, content);
    if (is_idle || (!is_small(input_.system) && worst.is_closed() && !is_proxy(*link.from->kind))) return;
    content.links.insert(content.links.begin(), link_note(breakers, frame));
    if (!is_subject && worst.is_closed()) return;
    // These rejections date from before the breaker let calls through again.
    if (worst.position() != LinkNote::Switch::open && activity.from < worst.phase.from())
      std::erase_if(content.conditions, [&](const Condition& one) {
        return one.rank == Condition::Rank::failing && one.group == link.from->name;
      });
    if (std::ranges::none_of(content.conditions, [&](const Condition& one) {
          return one.fact == Fact::breaker && one.group == link.to->name && one.rank != Condition::Rank::steady;
        }))
      content.conditions.push_back(condition_of(breakers, frame));
  }

  void show_on_cards(const Breakers& breakers, const run_file::Frame& frame, Content& content) const {
    const auto& [link, endpoint, views, worst, target, is_subject] = breakers;
    const auto is_own = [&](const Guarded& other) { return other.is_declared && other.from == link.from; };
    const bool is_only =
        endpoint == kNoNode && (link.settings.per == BreakerPer::caller || std::ranges::count_if(links_, is_own) < 2);
    const std::string prefix = is_only ? "" : target + ": ";
    for_each_card(*link.from, frame, content, [&](Card& card, std::span<const NodeId> nodes) {
      const BreakerView& view =
          nodes.size() > 1 ? worst : *std::ranges::lower_bound(views, nodes[0], {}, &BreakerView::caller);
      // The link has the count, and in a large system also the state.
      if (card.state.fact == Fact::breaker_count ||
          (card.state.fact == Fact::breaker &&
           (!is_small(input_.system) || (view.phase.state == BreakerState::closed && !is_emphasised(card.state.ink)))))
        card.state = {};
      if (view.position() != LinkNote::Switch::open)
        std::erase_if(card.parts, [](const Part& part) { return part.label.fact == Fact::failing_fast; });
      if (!is_small(input_.system)) return;
      if ((view.calls > 0 || view.phase.counts_probes()) && (is_subject || !view.is_closed()))
        put_first(card, window_part(view, link.settings, (nodes.size() > 1 ? "one breaker: " : "") + prefix));
      std::int64_t trips = 0, reopenings = 0;
      for (const NodeId node : nodes) {
        const BreakerView own = view_of(link, node, endpoint, frame.event);
        trips += own.trips;
        reopenings += own.reopenings;
      }
      const std::string again = reopenings > 0 ? ", " + phrase::count(reopenings, "reopening") : " so far";
      if (trips > (views.size() > 1 ? 0 : 1))
        card.parts.push_back({.label = {prefix + phrase::count(trips, "trip") + again, Ink::refusing}});
    });
  }

  LinkNote link_note(const Breakers& breakers, const run_file::Frame& frame) const {
    const auto& [link, endpoint, views, worst, target, is_subject] = breakers;
    const auto alike = std::ranges::count(views, worst.position(), &BreakerView::position);
    LinkNote note{link.from->name, link.to->name, {{}, worst.ink()}, worst.position(), endpoint};
    if (alike < std::ssize(views) || (alike > 1 && !worst.is_closed())) {
      if (alike < std::ssize(views))
        note.breaker = 10 * alike < std::ssize(views) ? LinkNote::Switch::closed : LinkNote::Switch::half_open;
      note.label.text = fmt::format("{} of {} breakers {}", alike, views.size(), breaker_state_text(worst.phase.state));
    } else if (is_subject || worst.phase.state != BreakerState::closed) {
      note.label.text = switch_text(link, worst, frame);
    }
    return note;
  }

  std::string name_of(const Breakers& breakers, bool has_news) const {
    const auto& [link, endpoint, views, worst, target, is_subject] = breakers;
    const auto guards_it = [&](const Guarded& other) { return other.is_declared && other.to == link.to; };
    std::string name = "The breaker";
    if (views.size() > 1 && has_news)
      name += " of " + phrase::node(input_.file, worst.caller);
    else if (std::ranges::count_if(links_, guards_it) > 1)
      name += " of " + link.from->name;
    if (!is_subject || std::ranges::count(links_, true, &Guarded::is_declared) > 1 ||
        link.from->values.calls().size() > 1)
      name += " on " + target;
    return name;
  }

  Condition condition_of(const Breakers& breakers, const run_file::Frame& frame) const {
    const auto& [link, endpoint, views, worst, target, is_subject] = breakers;
    const Activity& activity = input_.activity->at(frame);
    std::string what = predicate(worst, link.settings, frame.time);
    if (!worst.is_closed() && link.has_fallback && activity.count(calls::kFellBack, link.from->nodes) > 0)
      what = worst.phase.state == BreakerState::forced_open
                 ? what + ", so not even a probe gets through"
                 : fmt::format("is {}, so calls get a fallback, except for a few probes",
                               phrase::spaced(breaker_state_text(worst.phase.state)));
    std::string brief = what.substr(0, what.find_first_of(",:"));
    if (worst.trips > 2 && !what.empty() && input_.marks.faults().empty()) {
      const std::string tripped =
          fmt::format("has tripped {} times{}, and ", worst.trips, error_rate_of(*link.to) > 0 ? " by chance" : "");
      what.insert(0, tripped);
      brief.insert(0, tripped);
    }
    const bool is_past = what.empty() && worst.opened != RecordId{};
    if (is_past) {
      const BreakerView then = view_of(link, worst.caller, endpoint, worst.opened);
      what = fmt::format("{} at {}, because {}. It is closed now", then.phase.counts_probes() ? "reopened" : "opened",
                         phrase::instant(then.phase.from()), then.evidence());
      brief = what.substr(0, what.find(',')) + ", and is closed now";
    }
    if (what.empty() && is_ignoring_slowness(worst, link.settings))
      what = "stays closed: calls are slow but do not fail";
    const std::string name = name_of(breakers, !what.empty());
    if (what.empty())
      return {Condition::Rank::steady, name + " is closed and lets calls through", link.to->name, false, Fact::breaker};
    return {Condition::Rank::transition, phrase::fitting(name + " " + what, name + " " + brief), link.to->name, is_past,
            Fact::breaker};
  }

  const RunInput input_;
  const std::string claimed_;
  view::BreakerModel model_;
  std::vector<Guarded> links_;
};

}  // namespace
}  // namespace call_cards

std::unique_ptr<Contributor> breaker_cards(const RunInput& input) {
  return std::make_unique<call_cards::BreakerCards>(input);
}

}  // namespace orrery::scene
