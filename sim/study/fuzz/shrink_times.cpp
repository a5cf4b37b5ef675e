// The steps that shorten the run and move and round the times of faults.
#include <algorithm>
#include <bit>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "engine/world.h"
#include "run/run.h"
#include "scenario/document/yaml_nodes.h"
#include "study/fuzz/child.h"
#include "study/fuzz/live_nemesis.h"
#include "study/fuzz/shrink_steps.h"

namespace orrery::fuzz {

namespace {

using namespace literals;

Duration length_of(const Draft& draft) { return duration_at(draft.root, "run_for").value_or(Duration()); }

// The largest power of ten that is not above it.
Duration magnitude_of(Duration time) {
  Duration step = 1_ns;
  while (time / step >= 10) step = step * 10;
  return step;
}

// Faults that never start go, too.
Draft with_length(Draft draft, Duration length) {
  put_duration(draft.root, "run_for", length);
  std::erase_if(draft.faults, [&](const YamlNode& fault) {
    return duration_at(fault, "at") > length && verb_of(fault)->name != kStartVerb;
  });
  return draft;
}

// Nothing if an expectation is about the whole run.
std::optional<Duration> end_of_windows(const Draft& draft) {
  Duration end;
  for (const YamlNode& item : draft.expectations) {
    const auto after = duration_at(item, "after"), within = duration_at(item, "within");
    if (const auto during = read_window(text_at(item, "during")))
      end = std::max(end, during->end.offset);
    else if (after && within)
      end = std::max(end, rounded_up(*after + *within + 1_ns, 100_ms));
    else
      return std::nullopt;
  }
  return end;
}

// Moves the faults that start at `from` or later.
Draft shifted(Draft draft, Duration from, Duration by) {
  for (YamlNode& fault : draft.faults)
    if (const auto at = duration_at(fault, "at"); at && *at >= from) put_duration(fault, "at", std::max(*at + by, 0_s));
  return draft;
}

// Sorted. A fault from the very start is a standing condition, and has no time to move.
std::vector<Duration> start_times(const Draft& draft) {
  std::vector<Duration> times;
  for (const YamlNode& fault : draft.faults)
    if (const auto at = duration_at(fault, "at"); at && *at > 0_s) times.push_back(*at);
  std::ranges::sort(times);
  return times;
}

struct Sighting {
  std::uint64_t kind = 0;
  Duration time = {};
};

// Runs the draft up to `until` and hands the Records to `tap`, which writes to a journal.
void watch(Trials& trials, const Draft& draft, Duration until,
           const std::function<void(const Record&, std::uint64_t kind, World&)>& tap,
           const std::function<void()>& finish) {
  const auto scenario = draft.load(trials.options().prepare);
  if (!scenario) return;
  trials.probe([&] {
    const EventKinds kinds(*scenario);
    RecordLimit limit(trials.most_records());
    RunRequest request;
    request.seed = trials.options().seed;
    request.until = Instant::at(until);
    request.measures = false;
    request.before_run = [&](World& world, FaultInjector&) {
      world.set_tap([&](const Record& record) {
        limit.check(record, world);
        tap(record, kinds.of(record), world);
      });
    };
    auto result = run_scenario(*scenario, request);
    finish();
    return result;
  });
}

// The last domain event before the fault at `at`, at the first node that it hits.
std::optional<Sighting> event_before(Trials& trials, Duration at) {
  const Journal journal;
  std::vector<Sighting> latest;  // by node
  std::optional<Sighting> found;
  watch(
      trials, trials.best(), at,
      [&](const Record& record, std::uint64_t kind, World& world) {
        latest.resize(world.node_count());
        if (record.kind == RecordKind::event && kind != 0)
          latest[index(record.node)] = {kind, record.time.since_start()};
        if (record.kind == RecordKind::fault_began && record.time == Instant::at(at) && !found &&
            index(record.as<records::Fault>().first_hit) < latest.size())
          found = latest[index(record.as<records::Fault>().first_hit)];
      },
      [&] {
        if (found && found->kind != 0) journal.write(nlohmann::json{found->kind, found->time.nanoseconds()}.dump());
      });
  for (const std::string& text : journal.lines()) {
    const nlohmann::json line = nlohmann::json::parse(text);
    return Sighting{line[0].get<std::uint64_t>(), Duration::nanoseconds(line[1].get<std::int64_t>())};
  }
  return std::nullopt;
}

// Rounder values near this one, the roundest first.
std::vector<Duration> rounder_than(Duration time) {
  std::vector<Duration> values;
  for (Duration step = std::max(magnitude_of(time), 1_ms); step >= 1_us && time % step != 0_s; step = step / 10) {
    const Duration down = rounded_down(time, step), up = rounded_up(time, step);
    values.push_back(time - down < up - time ? down : up);
    values.push_back(time - down < up - time ? up : down);
  }
  return values;
}

}  // namespace

bool cut_run(Trials& trials) {
  const Duration before = length_of(trials.best());
  if (trials.failure().kind == Failure::Kind::expectation) {
    const std::optional<Duration> end = end_of_windows(trials.best());
    if (end) return *end < before && trials.adopt({with_length(trials.best(), *end)});
    if (!trials.can_resize()) return false;
  }
  const auto cut_to = [&](std::vector<Duration> lengths) {
    std::vector<Draft> candidates;
    for (Duration& length : lengths) {
      length = rounded_up(length, magnitude_of(length / 2));
      if (length > 0_s && length < length_of(trials.best())) candidates.push_back(with_length(trials.best(), length));
    }
    return trials.adopt(candidates);
  };
  // Some checkers date a violation back to its cause, and need a while to be sure.
  if (const Duration time = trials.failure().time.since_start(); is_dated(trials.failure())) {
    cut_to({time + 1_ms, time + 1_s, time + 3_s, time + 10_s, time + 30_s});
    if (time < before) return length_of(trials.best()) < before;
  }
  while (cut_to({length_of(trials.best()) / 4, length_of(trials.best()) / 2, length_of(trials.best()) * 3 / 4})) {
  }
  return length_of(trials.best()) < before;
}

bool adopt_retimed(Trials& trials, const Draft& candidate) {
  const std::vector<Duration> times = start_times(candidate);
  if (times.empty() || trials.is_spent() || trials.failure().kind == Failure::Kind::expectation) return false;
  const Duration first = times.front();
  const std::optional<Sighting> anchor = event_before(trials, first);
  if (!anchor) return false;

  Draft undisturbed = candidate;
  std::erase_if(undisturbed.faults, [&](const YamlNode& fault) {
    return duration_at(fault, "at") >= first && verb_of(fault)->name != kStartVerb;
  });
  const Journal journal;
  std::size_t seen = 0;
  watch(
      trials, undisturbed, first + (length_of(candidate) - first) / 2,
      [&](const Record& record, std::uint64_t kind, World&) {
        // The 1st, 2nd, 4th ... occurrence.
        if (kind != anchor->kind) return;
        ++seen;
        if (std::has_single_bit(seen) && seen <= 32) journal.write(std::to_string(record.time.nanoseconds()));
      },
      [] {});
  const bool only_advances = candidate.text().text == trials.best().text().text;
  std::vector<Draft> candidates;
  for (const std::string& line : journal.lines()) {
    const Duration by = rounded_up(Duration::nanoseconds(std::stoll(line)) + first - anchor->time, 1_us) - first;
    if (!only_advances || by < -first / 4) candidates.push_back(shifted(candidate, first, by));
  }
  return trials.adopt(candidates);
}

bool advance_faults(Trials& trials) {
  // An expectation's window does not move with the faults.
  if (trials.failure().kind == Failure::Kind::expectation) return false;
  constexpr std::size_t kMostGaps = 4;
  constexpr Duration kShortGap = 1_s;
  bool is_changed = false;
  for (std::size_t i = 0; i < std::min(kMostGaps, start_times(trials.best()).size()); ++i) {
    const std::vector<Duration> times = start_times(trials.best());
    const Duration gap = times[i] - (i == 0 ? 0_s : times[i - 1]);
    if (gap <= kShortGap) continue;
    std::vector<Draft> candidates;
    // Whole seconds keep the phase of periodic timers.
    for (const Duration kept : {kShortGap, gap / 8, gap / 4, gap / 2})
      if (const Duration by = rounded_down(gap - std::max(kept, kShortGap), 1_s); by > 0_s)
        candidates.push_back(shifted(trials.best(), times[i], -by));
    if (trials.adopt(candidates) || (i == 0 && adopt_retimed(trials, trials.best()))) is_changed = true;
  }
  return is_changed;
}

bool round_times(Trials& trials) {
  bool is_changed = false;
  // Faults that depend on one another must first move together.
  if (const std::vector<Duration> times = start_times(trials.best());
      times.size() > 1 && trials.failure().kind != Failure::Kind::expectation) {
    std::vector<Draft> candidates;
    for (const Duration value : rounder_than(times.front()))
      if (value % 10_ms == 0_s) candidates.push_back(shifted(trials.best(), times.front(), value - times.front()));
    is_changed = trials.adopt(candidates);
  }
  for (std::size_t i = 0; i < trials.best().faults.size(); ++i)
    for (const std::string_view key : {"for", "at"}) {
      if (trials.is_fixed(trials.best().faults[i])) continue;
      std::vector<Draft> candidates;
      for (const Duration value : rounder_than(duration_at(trials.best().faults[i], key).value_or(0_s)))
        put_duration(candidates.emplace_back(trials.best()).faults[i], key, value);
      if (trials.adopt(candidates)) is_changed = true;
    }
  return is_changed;
}

}  // namespace orrery::fuzz
