// Searches the declared settings on a harm's path, and names the one that spread the fault.
//
// There are far more settings than runs, and few of them matter. So one run changes several, and bisection finds the
// one that has reduced the harm. This is group testing (Dorfman, 1943).
#include <algorithm>
#include <deque>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "study/explain/plans.h"

namespace orrery::explain {

namespace {

constexpr std::size_t kPoolSize = 12;
// A setting that fails its confirmation gives way to the next, up to this many in all.
constexpr std::size_t kCausesTested = 2;
// A setting is a cause if its change leaves at most this share of the harm.
constexpr double kLeftByCause = 2.0 / 3;

class SettingSearch {
 public:
  SettingSearch(const Inquiry& inquiry, Plans& plans, Reruns& reruns, std::vector<Candidate> candidates)
      : inquiry_(inquiry), plans_(plans), reruns_(reruns), untried_(std::move(candidates)) {}

  // Returns the number of candidates that no run has had.
  std::size_t run(std::size_t runs) {
    const std::size_t end = reruns_.runs_left() - runs;
    while (reruns_.runs_left() > end && !untried_.empty()) try_wave(next_wave(end), end);
    if (reruns_.runs_left() > end) try_wave(next_wave(end), end);
    return untried_.size();
  }

 private:
  std::vector<Changes> next_wave(std::size_t end) {
    std::vector<Changes> wave;
    while (wave.size() < std::min(kWave, reruns_.runs_left() - end) && !(untried_.empty() && doubtful_.empty()))
      if (Changes pool = next_pool(); !pool.empty()) wave.push_back(std::move(pool));
    return wave;
  }

  // A lower quantity often does harm, which would hide the gain from another change.
  static bool is_cut(const Candidate& one) { return one.direction == OtherValue::Direction::down; }

  // The next candidates that can be combined. A variant is a whole design, so it runs alone.
  Changes next_pool() {
    Changes pool;
    if (untried_.empty()) {
      pool = std::move(doubtful_.front());
      doubtful_.pop_front();
    }
    for (auto next = untried_.begin(); next != untried_.end() && pool.size() < kPoolSize;) {
      if (plans_.find({*next}) != nullptr) {
        next = untried_.erase(next);
        continue;
      }
      if (is_in_conflict(pool, *next) || (!pool.empty() && is_cut(*next) != is_cut(pool.front()))) {
        ++next;
        continue;
      }
      pool.push_back(std::move(*next));
      next = untried_.erase(next);
      if (!reruns_.objection({overrides_of(pool)}).empty()) {
        if (pool.size() > 1) doubtful_.push_back({pool.back()});
        pool.pop_back();
      } else if (pool.back().source == Candidate::Source::variant) {
        break;
      }
    }
    return pool;
  }

  Rerun rerun_of(const Changes& changes) const { return {overrides_of(changes), 0, plans_.limit_for(changes)}; }

  // The share of the harm that remains. A change that keeps the traffic away from a fault has not withstood it.
  double left_by(const Changes& changes) {
    const Rerun rerun = rerun_of(changes);
    reruns_.run({rerun});
    if (const Loss* loss = reruns_.loss(rerun)) return std::max(1.0, plans_.share_at(*loss));
    const RunResult* result = reruns_.result(rerun);
    if (result == nullptr || idle_faults(*result) > idle_faults(*reruns_.result())) return kUnknown;
    return amount_in(inquiry_, result) / inquiry_.amount;
  }

  static std::size_t idle_faults(const RunResult& result) {
    std::size_t count = 0;
    for (const RunFinding& finding : result.findings)
      if (finding.evidence == kMetNothing) count += finding.faults.size();
    return count;
  }

  void try_wave(const std::vector<Changes>& wave, std::size_t end) {
    std::vector<Rerun> batch;
    batch.reserve(wave.size());
    for (const Changes& pool : wave) batch.push_back(rerun_of(pool));
    reruns_.run(batch);
    bool has_bisected = false;
    for (const Changes& pool : wave) {
      const double left = left_by(pool);
      if (pool.size() == 1) {
        keep(pool.front());
      } else if (left * kReduced > 1) {
        // A harmful change can hide a helpful one.
        doubtful_.emplace_back(pool.begin(), pool.begin() + std::ssize(pool) / 2);
        doubtful_.emplace_back(pool.begin() + std::ssize(pool) / 2, pool.end());
      } else if (left <= kReduced && (!std::exchange(has_bisected, true) || reruns_.runs_left() > end)) {
        bisect(pool);
      }
    }
  }

  void bisect(Changes pool) {
    while (pool.size() > 1) {
      const auto middle = pool.begin() + std::ssize(pool) / 2;
      Changes first(pool.begin(), middle), second(middle, pool.end());
      const bool is_in_first = left_by(first) <= kReduced;
      if (is_in_first) doubtful_.push_front(second);
      pool = is_in_first ? std::move(first) : std::move(second);
    }
    keep(pool.front());
  }

  void keep(Candidate one) {
    if (left_by({one}) == kUnknown) return;
    const auto is_count = [](const auto& change) { return change.first.ends_with(".count"); };
    if (std::ranges::any_of(one.overrides, is_count) || reruns_.capacity({one.overrides}) > reruns_.capacity({}))
      one.type = moves::Move::Type::capacity;
    plans_.run({{std::move(one)}});
  }

  static constexpr double kUnknown = std::numeric_limits<double>::max();

  const Inquiry& inquiry_;
  Plans& plans_;
  Reruns& reruns_;
  std::vector<Candidate> untried_;  // the most promising first
  std::deque<Changes> doubtful_;    // they get one more wave when all have been tried once
};

}  // namespace

std::size_t search_settings(const Inquiry& inquiry, std::vector<Candidate> candidates, std::size_t runs, Plans& plans,
                            Reruns& reruns) {
  ORRERY_CHECK(runs <= reruns.runs_left(), "a share of the remaining runs");
  return inquiry.amount > 0 ? SettingSearch(inquiry, plans, reruns, std::move(candidates)).run(runs) : 0;
}

void name_spreading_setting(Inquiry& inquiry, Plans& plans, const Reruns& reruns) {
  std::vector<const Plan*> suspects;
  for (const Plan& plan : plans.all())
    if (plan.changes.size() == 1 && !plan.changes.front().as_cause.empty() && !plan.has_capacity() &&
        plans.helps(plan) && plans.share_left(plan, 0) <= kLeftByCause)
      suspects.push_back(&plan);
  std::ranges::stable_sort(suspects, {}, [&](const Plan* plan) {
    return std::pair(plan->changes.front().source, plans.share_left(*plan, 0));
  });
  suspects.resize(std::min(suspects.size(), kCausesTested));
  for (const Plan* plan : suspects) {
    if (!plan->confirmation) plans.confirm(*plan);
    if (plan->is_refuted() || plan->is_fragile() || plan->confirmation.value_or(Confirmation()).helped == 0) continue;
    const Candidate& one = plan->changes.front();
    const bool has_fault = std::ranges::any_of(inquiry.lines, [](const Line& line) { return !line.faults.empty(); });
    const auto& [path, value] = one.overrides.front();
    const std::string text =
        fmt::format("{}{}. {}{}", one.as_cause, has_fault ? " spread it" : "",
                    value == "none" ? "Without it" : fmt::format("With {} {}", path.substr(path.rfind('.') + 1), value),
                    one.weakens_safeguard ? ", which may weaken a safeguard of the data" : "");
    const auto after_causes =
        std::ranges::find_if(inquiry.lines, [](const Line& line) { return line.type != Line::Type::cause; });
    inquiry.lines.insert(after_causes, rerun_line(Line::Type::cause, text, inquiry, one.overrides, reruns));
    return;
  }
}

}  // namespace orrery::explain
