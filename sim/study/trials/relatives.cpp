#include "study/trials/relatives.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <set>
#include <tuple>

#include <fmt/ranges.h>

#include "base/core/check.h"
#include "engine/faults/heal.h"
#include "parts/kit/captions.h"
#include "scenario/editing/load_level.h"
#include "scenario/faults/fault_plan.h"

namespace orrery::trials {

namespace {

Duration scaled_time(Duration time, double factor) {
  return Duration::nanoseconds(std::llround(static_cast<double>(time.nanoseconds()) * factor));
}

std::string rounded_span(Duration time) {
  return short_figure(MetricUnit::duration, static_cast<double>(time.nanoseconds()));
}

bool repeats(const Fault& fault) { return fault.schedule.kind == FaultSchedule::Kind::every; }

bool ends_another(const Fault& fault) { return fault.verb->name == kHealVerb || fault.verb->name == "restart"; }

bool is_slowdown(const Fault& fault) { return fault.verb->name == "slow" && fault.options.number("factor") > 1; }

bool stops_nodes(const Fault& fault) {
  const FaultVerb& verb = *fault.verb;
  return verb.lasting && verb.target == FaultTarget::nodes && !verb.needs_supervisor && verb.takes == nullptr &&
         (verb.impact == FaultImpact::stops || verb.impact == FaultImpact::fails || verb.impact == FaultImpact::cuts);
}

// The enabled faults of one run, with the periods in which they are active.
class Timeline {
 public:
  struct Entry {
    const Fault* fault;
    Duration strike;
    std::optional<Duration> end;
  };
  struct Period {
    Duration begin, end;
  };

  Timeline(const Scenario& scenario, std::uint64_t seed) : run_for_(scenario.run_for) {
    const auto plan = plan_faults(scenario, seed, Instant::start());
    for (std::size_t i = 0; plan && i < scenario.faults.size(); ++i) {
      const auto& [strike, end] = plan->times.of(i);
      if (!scenario.faults[i].is_enabled || strike.since_start() > run_for_) continue;
      entries_.push_back({&scenario.faults[i], strike.since_start(),
                          end ? std::optional(end->since_start()) : std::optional<Duration>()});
    }
    std::ranges::stable_sort(entries_, {}, &Entry::strike);
    for (const Entry& entry : entries_) add_period(entry);
    if (plan && scenario.nemesis && has_nemesis(scenario))
      random_until_ = plan->times.find(scenario.nemesis->during.end).value_or(Instant::at(run_for_)).since_start();
    if (std::ranges::any_of(entries_, [](const Entry& one) { return repeats(*one.fault); })) random_until_ = run_for_;
  }

  const std::vector<Entry>& entries() const { return entries_; }
  const std::vector<Period>& periods() const { return periods_; }
  const std::set<std::string>& nouns() const { return nouns_; }

  // The last strike or end within the run. It is the run's end if there is no fault.
  Duration last_change() const {
    if (entries_.empty() && !random_until_) return run_for_;
    Duration last = std::min(random_until_.value_or(Duration()), run_for_);
    if (!entries_.empty()) last = std::max(last, entries_.back().strike);
    return periods_.empty() ? last : std::max(last, periods_.back().end);
  }

  // Time passes `length` times as slowly while a fault is active. So all faults keep their order and their overlaps.
  Duration stretched(Duration time, double length) const {
    Duration active;
    for (const Period& period : periods_) active += std::clamp(time, period.begin, period.end) - period.begin;
    return time - active + scaled_time(active, length);
  }

 private:
  // A `heal` or a `restart` ends the period of the last fault before it that has no end of its own.
  void add_period(const Entry& entry) {
    const Fault& fault = *entry.fault;
    if (entry.end) {
      if (*entry.end <= run_for_ && fault.verb->takes == nullptr) add_period({entry.strike, *entry.end}, fault);
    } else if (ends_another(fault)) {
      if (endless_ != nullptr) add_period({endless_->strike, entry.strike}, *endless_->fault);
    } else if (fault.verb->lasting && !repeats(fault)) {
      endless_ = &entry;
    }
  }

  void add_period(Period period, const Fault& fault) {
    nouns_.insert(noun_of(*fault.verb));
    for (; !periods_.empty() && periods_.back().end >= period.begin; periods_.pop_back())
      period = {std::min(period.begin, periods_.back().begin), std::max(period.end, periods_.back().end)};
    periods_.push_back(period);
  }

  Duration run_for_;
  std::vector<Entry> entries_;   // in the order of their strikes
  std::vector<Period> periods_;  // in order, and apart from each other
  std::set<std::string> nouns_;
  const Entry* endless_ = nullptr;
  std::optional<Duration> random_until_;  // the end of the faults that are drawn or that repeat
};

// The instances among which a fault on this one can move; 1 if the term names no instance.
int instances_like(const Selector& term, const Scenario& changed, const Scenario& original) {
  for (const Scenario* scenario : {&original, &changed})
    for (const Group& group : scenario->groups)
      if (!term.instance.empty() && group.name == group_of_instance(term.instance) && group.count > 1)
        return group.count;
  return 1;
}

int number_of(const Selector& instance) {
  return static_cast<int>(read_integer(instance.instance.substr(instance.instance.rfind('-') + 1)).value_or(1));
}

std::vector<Selector*> terms_of(Fault& fault) {
  auto* link = std::get_if<LinkSelector>(&fault.target);
  if (link == nullptr) return std::get<Selector>(fault.target).terms();
  std::vector<Selector*> terms = link->from.terms();
  std::ranges::copy(link->to.terms(), std::back_inserter(terms));
  return terms;
}

std::string target_text(const Fault& fault) {
  return std::visit([](const auto& target) { return target.text(); }, fault.target);
}

// All instances move by the same offset, so that several faults keep their relation.
std::string shifted_target_text(Fault fault, int offset, const Scenario& changed, const Scenario& original) {
  for (Selector* term : terms_of(fault))
    if (const int count = instances_like(*term, changed, original); count > 1 && offset > 0)
      term->instance =
          fmt::format("{}-{}", group_of_instance(term->instance), (number_of(*term) - 1 + offset) % count + 1);
  return target_text(fault);
}

std::string target_in(const Relative& relative, const Fault& fault, const Scenario& changed, const Scenario& original) {
  const auto* nodes = std::get_if<Selector>(&fault.target);
  const bool hits_one = nodes != nullptr && nodes->more.empty() &&
                        (!nodes->instance.empty() || !nodes->role.empty() || nodes->pick == Selector::Pick::any);
  if (fault.id == relative.aimed_fault && hits_one) return relative.moment.node;
  return shifted_target_text(fault, relative.instance_offset, changed, original);
}

// `entry` has the fault's new times.
void add_fault(Overrides& overrides, const Timeline::Entry& entry, const Relative& relative,
               const std::string& target) {
  const Fault& fault = *entry.fault;
  const std::string path = "faults." + fault.id;
  const std::string at = duration_text(entry.strike);
  if (relative.is_slowdown && stops_nodes(fault) && !repeats(fault)) {
    const std::string lasts = entry.end ? ", for: " + duration_text(*entry.end - entry.strike) : "";
    overrides.emplace_back(path,
                           fmt::format("{{ at: {}, slow: {}, factor: {}{} }}", at, target, kRelativeSlowdown, lasts));
    return;
  }
  if (target != target_text(fault)) overrides.emplace_back(fmt::format("{}.{}", path, fault.verb->name.text()), target);
  // Otherwise one lucky draw could save the unsynced writes at every moment.
  if (fault.id == relative.aimed_fault && fault.verb->name == Name("crash") && fault.options.word("disk") == "keep")
    overrides.emplace_back(path + ".disk", "synced");
  if (relative.strength != 1 && is_slowdown(fault))
    overrides.emplace_back(path + ".factor", fmt::format("{:g}", relative.strength * fault.options.number("factor")));
  const bool is_moved = relative.shift != Duration() || relative.length != 1 || fault.id == relative.aimed_fault;
  if (!is_moved || repeats(fault)) return;
  if (fault.schedule.kind == FaultSchedule::Kind::during && entry.end) {
    overrides.emplace_back(path + ".during", fmt::format("{}..{}", at, duration_text(*entry.end)));
    return;
  }
  if (fault.schedule.kind != FaultSchedule::Kind::at ||
      fault.schedule.when.begin != InstantExpression{"", false, entry.strike})
    overrides.emplace_back(path + ".at", at);
  if (fault.schedule.lasts && entry.end && *entry.end - entry.strike != fault.schedule.lasts)
    overrides.emplace_back(path + ".for", duration_text(*entry.end - entry.strike));
}

}  // namespace

Script script_of(const Scenario& scenario, std::uint64_t seed) {
  const Timeline timeline(scenario, seed);
  Script script;
  std::set<std::string> nouns = timeline.nouns();
  for (const Timeline::Period& period : timeline.periods()) script.periods.push_back(period.end - period.begin);
  for (const Timeline::Entry& entry : timeline.entries()) {
    if (script.periods.empty()) nouns.insert(noun_of(*entry.fault->verb));
    script.can_overlap |= !timeline.periods().empty() && entry.strike > timeline.periods().front().begin;
    script.faults += ends_another(*entry.fault) ? 0 : 1;
    script.has_slowdown |= is_slowdown(*entry.fault);
    script.stops_nodes |= stops_nodes(*entry.fault) && !repeats(*entry.fault);
  }
  if (!timeline.entries().empty()) script.begin = timeline.entries().front().strike;
  if (!nouns.empty() || has_nemesis(scenario)) script.noun = nouns.size() == 1 ? *nouns.begin() : "fault";
  return script;
}

std::vector<int> instance_offsets(const Scenario& changed, const Scenario& original) {
  for (Fault fault : changed.faults)
    for (const Selector* term : terms_of(fault)) {
      const int count = fault.is_enabled ? instances_like(*term, changed, original) : 1;
      if (count == 1) continue;
      const int to_first = count - (number_of(*term) - 1) % count;
      return count == 2 ? std::vector{1} : std::vector{1, to_first > 1 && to_first < count ? to_first : 2};
    }
  return {};
}

Setup setup_of(const Relative& relative, const Scenario& changed, const Scenario& original, std::uint64_t seed) {
  ORRERY_CHECK(relative.length >= 0 && relative.load > 0 && relative.shift >= Duration(), "a possible relative");
  Overrides overrides = editing::loadOverrides(changed, relative.load);
  if (relative.length == 0) return {followed_by(overrides, without_faults(changed)), {changed.run_for, {}, {}}};

  const Timeline timeline(changed, seed + relative.seed_offset);
  const auto moved = [&](Duration time) {
    return timeline.stretched(time, relative.overlaps ? 1 : relative.length) + relative.shift;
  };
  const Duration scripted_last = timeline.last_change();
  const bool ends_last = !timeline.periods().empty() && timeline.periods().back().end == scripted_last;
  Duration last = moved(scripted_last), calm = ends_last ? moved(timeline.periods().back().begin) : last;
  for (const Timeline::Entry& entry : timeline.entries()) {
    Timeline::Entry now{entry.fault, moved(entry.strike), entry.end ? std::optional(moved(*entry.end)) : std::nullopt};
    const bool ends_in_run = entry.end && *entry.end <= changed.run_for;
    if (entry.fault->id == relative.aimed_fault) now.strike = relative.moment.at;
    if (entry.end && (relative.overlaps || entry.fault->id == relative.aimed_fault))
      now.end = now.strike + scaled_time(*entry.end - entry.strike, ends_in_run ? relative.length : 1);
    if (now.end && ends_in_run && *now.end > last) std::tie(calm, last) = std::pair(now.strike, *now.end);
    add_fault(overrides, now, relative, target_in(relative, *entry.fault, changed, original));
  }
  return {overrides, {calm, last - calm, changed.run_for - std::min(last, scripted_last)}};
}

std::string length_text(const Script& script, double length) {
  ORRERY_CHECK(!script.periods.empty(), "a fault with an end");
  if (script.periods.size() > 1) {
    const std::string factor = length == 0.25  ? "a quarter"
                               : length == 0.5 ? "half"
                               : length == 2   ? "twice"
                                               : fmt::format("{:g} times", length);
    return fmt::format("faults {} as long", factor);
  }
  const bool has_vowel = std::string_view("aeiou").find(script.noun.front()) != std::string_view::npos;
  return fmt::format("{} {} of {}", has_vowel ? "an" : "a", script.noun,
                     rounded_span(scaled_time(script.periods.front(), length)));
}

std::string load_text(const Scenario& scenario, double load) {
  const editing::LoadLevel level = editing::loadLevelOf(scenario, load);
  return level.amount > 0 ? level.text.substr(0, level.text.find(" (")) : "";
}

std::string relative_text(const Relative& relative, const Scenario& scenario, std::uint64_t seed) {
  if (!relative.aimed_fault.empty())
    return fmt::format("with the fault just after {} {}", relative.moment.node, relative.moment.after);
  if (relative.is_slowdown) return fmt::format("if the nodes are only {} times slower", kRelativeSlowdown);
  std::vector<std::string> parts;
  if (relative.length == 0) parts.emplace_back("no fault");
  if (relative.overlaps)
    parts.push_back(fmt::format("overlapping faults that each last {:g} times as long", relative.length));
  else if (relative.length != 0 && relative.length != 1)
    parts.push_back(length_text(script_of(scenario, seed), relative.length));
  if (relative.load != 1 && parts.empty()) parts.emplace_back("the load");
  if (relative.load != 1) parts.back() += " at " + load_text(scenario, relative.load);
  if (relative.strength != 1) parts.push_back(fmt::format("a slowdown {:g} times as strong", relative.strength));
  if (relative.instance_offset > 0) parts.emplace_back("another instance");
  if (relative.shift != Duration()) parts.push_back(fmt::format("the fault {} later", rounded_span(relative.shift)));
  if (relative.seed_offset != 0) parts.push_back(fmt::format("seed {}", seed + relative.seed_offset));
  if (parts.empty()) return "in this run";
  const std::string last = parts.back();
  parts.pop_back();
  return fmt::format("with {}{}{}", fmt::join(parts, ", "), parts.empty() ? "" : " and ", last);
}

}  // namespace orrery::trials
