// The search goes in rounds. The first runs every cell, or tries its moments if it has several. Later ones repeat a
// cell at its worst moment, with a longer fault, with more time to recover, or at another seed. Results are taken in
// order, so the number of jobs changes nothing.
#include "study/weak_points/search.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "scenario/faults/fault_reach.h"
#include "study/weak_points/assumed.h"
#include "study/weak_points/gate.h"
#include "study/weak_points/judgement.h"
#include "study/weak_points/wording.h"

namespace orrery::weak_points {

namespace {

constexpr std::int64_t kProlongation = 4;
// A fault that meets too few requests is prolonged at most so many times.
constexpr int kLargerSamplesMax = 3;
// The assumed limits get so many times the runs of the matrix, but no fewer than this.
constexpr std::size_t kLimitRunsFactor = 4, kLimitRunsMin = 500;
constexpr std::string_view kLimitNote =
    "To save time, some faults were not tried for longer, or followed to their recovery.";

struct Setup {
  Timing timing;
  std::uint64_t seed = 1;
  auto operator<=>(const Setup&) const = default;
};

// Whether a run has damage that is not accepted, and the amount of all its damage.
using MomentDamage = std::pair<bool, double>;

// The work on one cell.
struct Inquiry {
  Probe probe;
  Setup next = {};
  bool has_longer_fault = false;
  bool has_longer_aftermath = false;
  int larger_samples = 0;
  std::optional<Observation> unconfirmed = {};  // while the cell runs at another seed
  std::vector<Moment> moments = {};             // until one of them is chosen
  std::vector<MomentDamage> damage = {};        // at each moment that has been tried
};

struct Trial {
  Setup setup;
  std::optional<std::size_t> cell;  // nothing for a run without a fault
  std::optional<Moment> moment = {};
};

// Empty if the scenario's last fault can affect one of its targets.
std::string why_pointless(const Scenario& scenario) {
  const Fault& fault = scenario.faults.back();
  if (!std::holds_alternative<Selector>(fault.target)) return {};
  std::string why;
  for (const Selector* term : std::get<Selector>(fault.target).terms()) {
    const auto group = std::ranges::find(scenario.groups, term->group, &Group::name);
    if (group == scenario.groups.end() || why_unaffected(fault, *group).empty()) return {};
    why = fmt::format("{} {}", group->name, why_unaffected(fault, *group));
  }
  return why;
}

class Search {
 public:
  Search(const trials::Runner& runner, const Scenario& scenario, const Request& request, std::vector<Probe> probes)
      : runner_(runner),
        scenario_(scenario),
        request_(request),
        report_{scenario.name, scenario.variant, request.seed.value_or(scenario.seed)} {
    report_.accepted = scenario.accepted;
    for (Probe& probe : probes) {
      report_.cells.push_back(probe.cell);
      inquiries_.push_back({std::move(probe)});
    }
    if (!trials::without_faults(scenario).empty())
      report_.notes.emplace_back("The scenario's own faults and commands are switched off.");
  }

  tl::expected<Report, RunError> run() {
    report_.planned = inquiries_.size() + 1;
    tell_progress();
    const Result pilot = run_pilot();
    std::optional<Observation> usual;
    if (pilot) {
      usual = observation_of(scenario_, *pilot);
      run_cells(scale_of(scenario_, *usual));
    } else {
      error_ = pilot.error();
    }
    if (!error_ && !is_cancelled()) run_whole_length();
    if (error_ && !is_cancelled()) return tl::unexpected(*error_);
    report_.is_cut_short = is_cancelled() || std::ranges::any_of(report_.cells, is_open);
    add_assumptions(report_, scenario_);
    if (usual && !report_.is_cut_short && !report_.limits.empty()) run_limits(*usual);
    return report_;
  }

 private:
  using Result = tl::expected<ObservedRun, RunError>;

  static bool is_open(const Cell& cell) { return cell.state < Cell::State::done; }
  bool is_cancelled() const { return runner_.is_cancelled(); }
  void tell_progress() const {
    if (request_.on_progress) request_.on_progress(report_);
  }

  LoadOptions load_options(const Overrides& overrides) const {
    LoadOptions options = request_.load;
    options.overrides.insert(options.overrides.end(), overrides.begin(), overrides.end());
    return options;
  }

  tl::expected<Scenario, Diagnostics> load(const Overrides& overrides) const {
    return runner_.scenario().load(load_options(overrides));
  }

  Probe probe_of(std::size_t position, const std::optional<Moment>& moment) const {
    return moment ? aimed_at(*moment, inquiries_[position].probe) : inquiries_[position].probe;
  }

  // A rollout needs spare nodes from the start, so it shares no start.
  trials::Task task_of(const Trial& trial, bool is_pilot = false) const {
    const auto& [timing, seed] = trial.setup;
    trials::Question question = observation_question(timing, is_pilot);
    if (!trial.cell) return {load_options(calm_overrides(scenario_, timing)), seed, std::move(question)};
    question.objection = why_pointless;
    return {load_options(fault_overrides(scenario_, probe_of(*trial.cell, trial.moment), timing)), seed,
            std::move(question), !is_rollout(report_.cells[*trial.cell].stress)};
  }

  template <class Answer>
  tl::expected<Answer, RunError> run_alone(const trials::Task& task) {
    const auto answer = runner_.run(task);
    if (!answer) return tl::unexpected(RunError{RunError::Kind::input, "the run was cancelled"});
    ++report_.runs;
    return result_as<Answer>(*answer);
  }

  Result run_without_faults(bool is_pilot) {
    return run_alone<ObservedRun>(task_of({{{{}, scenario_.run_for, {}}, report_.seed}, {}}, is_pilot));
  }
  Result run_pilot() { return run_without_faults(true); }

  void run_cells(const Scale& scale) {
    plan(scale);
    if (!is_cancelled()) run_survey();
    while (!error_ && !is_cancelled() && std::ranges::any_of(report_.cells, is_open)) run_round();
  }

  // Gives `work` a search of these cells in the scenario with the overrides, unless they are invalid. Its runs count as
  // runs of this search.
  void search_with(const Overrides& overrides, std::span<const std::size_t> cells,
                   const std::function<void(Search&)>& work) {
    const auto changed = load(overrides);
    if (!changed) return;
    const std::vector<Probe> all = probes_of(*changed);
    std::vector<Probe> probes;
    for (const std::size_t position : cells) {
      const Cell& cell = report_.cells[position];
      const auto same = std::ranges::find_if(all, [&](const Probe& probe) {
        return probe.cell.target == cell.target && probe.cell.stress == cell.stress;
      });
      if (same == all.end()) return;
      probes.push_back(*same);
    }
    const std::size_t runs_before = report_.runs;
    Request request = request_;
    request.load.overrides.insert(request.load.overrides.end(), overrides.begin(), overrides.end());
    request.on_progress = [&](const Report& inner) {
      report_.runs = runs_before + inner.runs;
      report_.planned = runs_before + std::max(inner.runs, inner.planned);
      tell_progress();
    };
    Search search(runner_, *changed, request, std::move(probes));
    work(search);
    search.tell_progress();
  }

  // The trials keep the scale of the matrix, because the normal load does not notice the other values.
  void run_limits(const Observation& usual) {
    const std::size_t runs_max = report_.runs + std::max(kLimitRunsMin, kLimitRunsFactor * report_.runs);
    const auto without_faults = [&](const Overrides& overrides) {
      std::optional<Tallies> tallies;
      search_with(overrides, {}, [&](Search& search) {
        if (Result pilot = search.run_pilot()) tallies = std::move(pilot->tallies);
      });
      return tallies;
    };
    const auto with_faults = [&](const Overrides& overrides, std::span<const std::size_t> cells) {
      std::vector<Cell> results;
      search_with(overrides, cells, [&](Search& search) {
        search.run_cells(scale_of(scenario_, usual));
        if (std::ranges::none_of(search.report_.cells, is_open)) results = search.report_.cells;
      });
      for (Cell& cell : results) cell.overrides = trials::followed_by(overrides, cell.overrides);
      return results;
    };
    try_assumed_limits(report_, scenario_, usual.tallies,
                       {without_faults, with_faults, [&] { return !is_cancelled() && report_.runs < runs_max; }});
    report_.is_cut_short = is_cancelled();
  }

  void plan(const Scale& scale) {
    spare_records_ = sample_records_ = scale.spare_records;
    // The times in a scenario can rule out a shorter run. A small saving is not worth undecided expectations.
    const bool can_shorten = load(calm_overrides(scenario_, {scale.calm, {}, scale.step})).has_value();
    for (Inquiry& inquiry : inquiries_) {
      Timing timing = timing_of(scenario_, inquiry.probe, scale);
      const Duration rest = scenario_.run_for - timing.length();
      if (rest > Duration() && (!can_shorten || rest <= timing.aftermath)) timing.aftermath = timing.aftermath + rest;
      inquiry.next = {timing, report_.seed};
    }
  }

  // One run without a fault shows the moments of all groups.
  void run_survey() {
    Timing longest;
    for (const Inquiry& inquiry : inquiries_)
      if (is_aimed(inquiry.probe.cell.stress)) longest = std::max(longest, inquiry.next.timing);
    if (longest == Timing()) return;
    const auto moments = run_alone<Moments>(
        {load_options(calm_overrides(scenario_, longest)), report_.seed, trials::moments_question(longest.calm)});
    if (!moments) error_ = moments.error();
    for (std::size_t i = 0; moments && i < inquiries_.size(); ++i) {
      Inquiry& inquiry = inquiries_[i];
      inquiry.moments = moments_for(inquiry.probe, *moments);
      if (inquiry.moments.size() == 1) choose_moment(i, 0);
      if (inquiry.moments.empty() && inquiry.probe.faults.empty())
        take_refusal(i, inquiry.probe.cell.target + " handled no write");
    }
  }

  void choose_moment(std::size_t position, std::size_t chosen) {
    Inquiry& inquiry = inquiries_[position];
    const std::vector<Moment> moments = std::exchange(inquiry.moments, {});
    inquiry.probe = aimed_at(moments.at(chosen), inquiry.probe);
    inquiry.next.timing = aimed_at(moments[chosen], inquiry.next.timing);
    report_.cells[position].aim = aim_text(moments[chosen], moments.size());
  }

  // The cell keeps the first of the moments with the most damage.
  void take_damage(std::size_t position, MomentDamage damage) {
    std::vector<MomentDamage>& all = inquiries_[position].damage;
    all.push_back(damage);
    if (all.size() == inquiries_[position].moments.size())
      choose_moment(position, static_cast<std::size_t>(std::ranges::max_element(all) - all.begin()));
  }

  // The cells' runs can be far shorter than the user's own, in which a harm may come late, as that of a leak does.
  void run_whole_length() {
    Result whole = run_without_faults(false);
    if (!whole) return;
    const Observation calm = observation_of(scenario_, *std::move(whole));
    report_.harms_without_faults = calm.unaccepted;
    if (report_.is_healthy) note_trouble(calm);
  }

  void note_trouble(const Observation& calm) {
    const std::string trouble = trouble_note(calm);
    report_.is_healthy = trouble.empty();
    if (!trouble.empty()) report_.notes.push_back(trouble);
  }

  void run_round() {
    std::vector<Trial> trials;
    std::set<Setup> planned;
    for (std::size_t i = 0; i < inquiries_.size(); ++i) {
      if (!is_open(report_.cells[i])) continue;
      const Setup& setup = inquiries_[i].next;
      for (const Moment& moment : inquiries_[i].moments)
        trials.push_back({{aimed_at(moment, setup.timing), setup.seed}, i, moment});
      if (!inquiries_[i].moments.empty()) continue;
      if (!baselines_.contains(setup) && planned.insert(setup).second) trials.push_back({setup, {}});
      trials.push_back({setup, i});
    }
    report_.planned = report_.runs + trials.size();
    std::vector<orrery::trials::Task> tasks;
    tasks.reserve(trials.size());
    for (const Trial& trial : trials) tasks.push_back(task_of(trial));
    runner_.run(tasks, [&](std::size_t number, const tl::expected<nlohmann::ordered_json, RunError>& answer) {
      take(trials[number], result_as<ObservedRun>(answer));
      ++report_.runs;
      tell_progress();
      return !error_;
    });
  }

  void take(const Trial& trial, Result result) {
    if (!result && (result.error().kind != RunError::Kind::input || baselines_.empty())) {
      error_ = result.error();
      if (trial.cell) error_->text += fmt::format(" ({})", title_of(report_.cells[*trial.cell]));
    } else if (!trial.cell) {
      if (result) take_baseline(trial.setup, observation_of(scenario_, *std::move(result)));
    } else if (trial.moment) {
      const Observation run = result ? observation_of(scenario_, *std::move(result)) : Observation();
      take_damage(*trial.cell, {!run.unaccepted_damage().empty(), run.outcome[Cost::damaged]});
    } else if (!result || !baselines_.contains(trial.setup)) {
      report_.cells[*trial.cell].has_no_baseline = result.has_value();
      take_refusal(*trial.cell, result ? "the run without the fault gave no result" : result.error().text);
    } else if (trial.setup.timing.drain > Duration()) {
      take_drain(*trial.cell, observation_of(scenario_, *std::move(result)));
    } else if (trial.setup.seed == report_.seed) {
      take_run(*trial.cell, observation_of(scenario_, *std::move(result)));
    } else {
      take_confirmation(*trial.cell, observation_of(scenario_, *std::move(result)));
    }
  }

  void take_baseline(const Setup& setup, Observation baseline) {
    if (baselines_.empty()) {
      note_trouble(baseline);
      if (const std::string note = coverage_note(baseline); !note.empty()) report_.notes.push_back(note);
    }
    baselines_.emplace(setup, std::move(baseline));
  }

  void take_refusal(std::size_t position, const std::string& why) {
    Cell& cell = report_.cells[position];
    std::vector<std::string>& faults = inquiries_[position].probe.faults;
    if (cell.has_result()) {
      cell.state = Cell::State::done;
    } else if (faults.size() > 1) {
      faults.erase(faults.begin());
    } else {
      cell.state = Cell::State::skipped;
      cell.why_skipped = why.substr(0, why.find('\n'));
    }
  }

  void judge(std::size_t position, const Observation& run, const std::vector<Cost>& dismissed = {}) {
    Cell& cell = report_.cells[position];
    cell.effect = effect_between(baselines_.at({cell.timing, report_.seed}), run, cell.timing, dismissed);
    add_needs(cell.effect, inquiries_[position].probe, system_of(scenario_.groups.front().values));
    cell.surprise = surprise_of(cell, inquiries_[position].has_longer_aftermath);
  }

  void show(std::size_t position, const Observation& run) {
    Cell& cell = report_.cells[position];
    cell.timing = inquiries_[position].next.timing;
    cell.overrides = fault_overrides(scenario_, inquiries_[position].probe, cell.timing);
    cell.fingerprint = run.fingerprint;
    judge(position, run);
  }

  void take_run(std::size_t position, Observation run) {
    Cell& cell = report_.cells[position];
    Inquiry& inquiry = inquiries_[position];
    cell.state = Cell::State::provisional;
    show(position, run);
    cell.has_few_requests =
        meets_few_requests(inquiry.probe, baselines_.at(inquiry.next), system_of(scenario_.groups.front().values));
    const auto [calm, fault, aftermath, drain] = cell.timing;
    // Only what the run without the fault lacks is the fault's harm.
    const trials::Outlook outlook = cell.effect.recovery ? trials::Outlook() : trials::outlook_of(run.findings);
    if (!inquiry.has_longer_fault && is_building_up(cell, run) &&
        prolong(inquiry, run, {calm, fault * kProlongation, aftermath * 2}, spare_records_)) {
      inquiry.has_longer_fault = true;
    } else if (const auto longer = trials::prolonged(scenario_, cell.timing, outlook, run.records);
               longer && prolong(inquiry, run, *longer, spare_records_)) {
      inquiry.has_longer_aftermath = true;
    } else if (cell.has_few_requests && std::ranges::all_of(cell.effect.costs, &Effect::Added::may_be_chance) &&
               inquiry.larger_samples < kLargerSamplesMax &&
               prolong(inquiry, run, {calm, fault * kProlongation, aftermath}, sample_records_)) {
      ++inquiry.larger_samples;
    } else if (cell.effect.may_be_chance()) {
      inquiry.unconfirmed = std::move(run);
      ++inquiry.next.seed;
    } else if (const auto idle = trials::drained(scenario_, cell.timing, outlook)) {
      inquiry.next.timing = *idle;
    } else {
      cell.state = Cell::State::done;
    }
  }

  // Unfinished work can still be lost or repeated. The cell then shows that run, but stopping the load is no recovery.
  void take_drain(std::size_t position, const Observation& run) {
    Cell& cell = report_.cells[position];
    const Inquiry& inquiry = inquiries_[position];
    cell.state = Cell::State::done;
    const Effect later = effect_between(baselines_.at(inquiry.next), run, inquiry.next.timing);
    const auto gravity = [](const Effect& one) {
      return std::pair(one.has(Cost::damaged), !one.unaccepted_damage.empty());
    };
    if (gravity(later) <= gravity(cell.effect)) return;
    const std::string lasting_harm = cell.effect.lasting_harm;
    show(position, run);
    cell.effect.recovery.reset();
    cell.effect.lasting_harm = lasting_harm;
  }

  // There is only one surge, and it comes last, so it does not depend on what the others have left.
  bool prolong(Inquiry& inquiry, const Observation& run, const Timing& timing, double& budget) {
    const double records =
        static_cast<double>(run.records) * timing.length().seconds() / inquiry.next.timing.length().seconds();
    if (records > budget && inquiry.probe.cell.stress != Stress::surge) {
      if (std::ranges::count(report_.notes, kLimitNote) == 0) report_.notes.emplace_back(kLimitNote);
      return false;
    }
    budget -= records;
    inquiry.next.timing = timing;
    return true;
  }

  // A doubtful cost stands if the other seed has the same one or a worse one.
  void take_confirmation(std::size_t position, const Observation& other) {
    Cell& cell = report_.cells[position];
    Inquiry& inquiry = inquiries_[position];
    const std::optional<Observation> run = std::exchange(inquiry.unconfirmed, std::nullopt);
    const Effect there = effect_between(baselines_.at(inquiry.next), other, cell.timing);
    std::vector<Cost> dismissed;
    for (const Effect::Added& added : cell.effect.costs) {
      // A worse cost that this seed has too says nothing about a milder one.
      const auto confirms = [&](const Effect::Added& one) {
        return one.cost == added.cost || (one.cost < added.cost && !cell.effect.has(one.cost));
      };
      if (added.may_be_chance && std::ranges::none_of(there.costs, confirms)) dismissed.push_back(added.cost);
    }
    if (run && !dismissed.empty()) judge(position, *run, dismissed);
    cell.state = Cell::State::done;
  }

  const trials::Runner& runner_;
  const Scenario& scenario_;
  const Request& request_;
  Report report_;
  std::vector<Inquiry> inquiries_;  // one for each cell
  std::map<Setup, Observation> baselines_;
  double spare_records_ = 0;
  double sample_records_ = 0;  // a separate budget, so that idle groups cannot use up the other one
  std::optional<RunError> error_;
};

}  // namespace

tl::expected<Report, RunError> find_weak_points(const ScenarioText& text, const Request& request) {
  const trials::Runner runner(text, request.runner);
  const auto scenario = runner.scenario().load(request.load);
  if (!scenario) return tl::unexpected(RunError{RunError::Kind::input, scenario.error().str()});
  std::vector<Probe> probes = probes_of(*scenario);
  if (std::string error = acceptance_error(text, *scenario, probes); !error.empty())
    return tl::unexpected(RunError{RunError::Kind::input, std::move(error)});
  return Search(runner, *scenario, request, std::move(probes)).run();
}

}  // namespace orrery::weak_points
