#include "view/claim/consequence.h"

#include <algorithm>
#include <set>

#include <fmt/ranges.h>

#include "parts/kit/captions.h"
#include "run/findings/text.h"
#include "run/outcome_change.h"
#include "run/run_file/closing.h"
#include "view/cards/phrases.h"
#include "view/claim/chapters.h"
#include "view/claim/claim.h"
#include "view/claim/measure_choice.h"

namespace orrery::scene {

namespace {

class Consequence {
 public:
  Consequence(const FinishedRun& before, const FinishedRun& after, const run_file::RunFile& file)
      : before_(before),
        after_(after),
        earlier_(run_outcome(before.scenario, before.result)),
        later_(run_outcome(after.scenario, after.result)),
        changes_(compare(earlier_, later_)) {
    for (const Fault& fault : after.scenario.faults)
      if (std::ranges::count(before.scenario.faults, fault.id, &Fault::id) == 0) added_.push_back(fault.id);
    // A longer run polls lags less often and can miss a short one, so it proves no cure.
    if (after.result.end > before.result.end) std::erase(changes_, CostChange{Cost::behind, Trend::better});
    const view::Marks marks(file);
    for (const FaultBar& bar : fault_bars(file, marks, Instant::max())) {
      const auto span = std::ranges::find(marks.faults(), bar.event, &view::FaultSpan::began);
      if (span == marks.faults().end() || std::ranges::count(added_, file.name(span->id)) == 0) continue;
      // A command without words of its own has the label "verb" or "verb: node".
      const bool is_bare = bar.label.find(':') != std::string::npos || (bar.is_command && bar.label == bar.noun);
      action_ = is_bare ? fmt::format("“{}”", bar.noun) : "the " + bar.label;
      if (!bar.is_command)
        for (const NodeId node : span->hit) victims_.emplace(file.node_name(node));
      acted_ = bar.from;
    }
  }

  std::string text(const Claim* claim) const {
    const std::vector<RunFinding> caused = caused_harms();
    const std::string reaction = reaction_sentence(), figure = claim != nullptr ? figure_clause(*claim) : "";
    if (!caused.empty()) {
      const RunFinding& worst = caused.front();
      const std::string harm = joined(headline_text(worst), worst.why.empty() ? reaction : worst.why);
      // The large figure can be a total of which this harm is only a part.
      // A leader without its majority is that harm too, but the figure does not count it.
      const bool is_part = !figure.empty() && measures_harm(claim->figure, worst) &&
                           (worst.kind != Harm::no_leader || claim->values.back() >= worst.amount);
      return joined(joined(harm, is_part ? fmt::format("In all, {}.", figure) : ""), other_changes(cost_of(worst)));
    }
    if (!changes_.empty()) {
      const Cost first = changes_.front().cost;
      const std::string others = other_changes(first);
      return joined(after_action(changed_harm(first)), !others.empty()    ? others
                                                       : reaction.empty() ? remaining_harm()
                                                                          : reaction);
    }
    if (!figure.empty()) return joined(joined(after_action(figure), innocence_sentence()), reaction);
    return joined(after_action(unchanged_harm()), reaction);
  }

 private:
  static std::string joined(const std::string& first, const std::string& second) {
    return second.empty() ? first : first + " " + second;
  }

  std::string after_action(const std::string& clause) const {
    return phrase::fitting(fmt::format("After {}, {}.", action_, clause),
                           fmt::format("After your change, {}.", clause));
  }

  // The findings that name the added faults, as far as the earlier run confirms that. An action that helped is not told
  // by what it left.
  std::vector<RunFinding> caused_harms() const {
    std::vector<RunFinding> caused;
    if (!changes_.empty() && changes_.front().trend == Trend::better) return caused;
    std::ranges::copy_if(after_.result.findings, std::back_inserter(caused), [&](const RunFinding& one) {
      const RunFinding earlier = whole_harm(one, before_.result.findings),
                       later = whole_harm(one, after_.result.findings);
      const bool has_grown = later.amount > earlier.amount && amount_text(later) != amount_text(earlier);
      return has_grown && is_notable(one) && std::ranges::find_first_of(one.faults, added_) != one.faults.end();
    });
    return caused;
  }

  std::string changed_harm(Cost cost) const {
    const bool is_longer = after_.result.end > before_.result.end && earlier_[cost] > 0;
    const bool has_hung = cost == Cost::failed && earlier_.unanswered + later_.unanswered > 0;
    return fmt::format("{}{}{}, instead of {}", cost_text(later_, cost), has_hung ? " or hung" : "",
                       is_longer ? " in a longer run" : "", earlier_[cost] == 0 ? "none" : cost_figure(earlier_, cost));
  }

  // The sentence that keeps the first cost from hiding the others.
  std::string other_changes(std::optional<Cost> told) const {
    std::vector<std::string> texts;
    for (const CostChange& change : changes_)
      if (change.cost != told && change.trend == Trend::worse) texts.push_back(cost_text(later_, change.cost));
    return texts.empty() ? "" : fmt::format("Also, {}.", fmt::join(texts, ", and "));
  }

  // The large figure in words. Empty if it measures the outcome, which has words of its own.
  static std::string figure_clause(const Claim& claim) {
    if (claim.is_found || claim.metric->name == "success_rate" || !claim.values.back()) return {};
    const std::string value = lead_reading(claim, claim.end).value;
    const std::string caption = caption_text(*claim.metric, claim.figure.statistic, claim.scope, value == "1");
    if (caption.starts_with("of ")) return fmt::format("{} {}", value, caption);
    if (claim.metric->unit == MetricUnit::count && claim.figure.statistic.empty())
      return fmt::format("there {} {} {}", value == "1" ? "was" : "were", value, caption);
    return fmt::format("the {} is {}", caption, value);
  }

  // The badge also counts the failures that the run had before the action.
  std::string innocence_sentence() const {
    const bool is_blamed = std::ranges::any_of(after_.result.findings, [&](const RunFinding& one) {
      return one.kind == Harm::failed_requests && std::ranges::find_first_of(one.faults, added_) != one.faults.end();
    });
    if (later_.requests == 0) return {};
    return is_blamed || later_[Cost::failed] > earlier_[Cost::failed] ? "The outcome is about the same as before."
                                                                      : "No request failed because of it.";
  }

  std::string unchanged_harm() const {
    if (!earlier_.costs().empty() || !later_.costs().empty()) return "the outcome is about the same as before";
    return later_.requests > 0 ? "still no request failed" : "no harm was done";
  }

  std::string remaining_harm() const {
    const auto worst = std::ranges::find_if(after_.result.findings, is_notable);
    return worst == after_.result.findings.end() ? "" : headline_text(*worst);
  }

  // The last of the most important lines of the narration that follow the action, and that the earlier run lacks.
  std::string reaction_sentence() const {
    std::set<std::pair<std::string, std::string>> known;
    for (const StoryLine& line : before_.result.story)
      if (line.time >= acted_) known.emplace(line.who, line.text);
    const StoryLine* best = nullptr;
    for (const StoryLine& line : after_.result.story) {
      const bool is_reaction =
          line.time >= acted_ && line.time < after_.result.end && line.who != "fault" && !victims_.contains(line.who);
      if (!is_reaction || known.contains({line.who, line.text})) continue;
      if (best == nullptr || news_value(line) >= news_value(*best)) best = &line;
    }
    if (best == nullptr) return {};
    return fmt::format("At {}, {} {}.", when_text(best->time), best->who, best->text);
  }

  // A command that took no effect comes first. Then comes the end of a reaction, such as a new leader.
  static std::tuple<bool, bool, bool> news_value(const StoryLine& line) {
    return {line.is_warning, line.tone == Tone::in_charge, line.tone == Tone::serving};
  }

  const FinishedRun &before_, &after_;
  RunOutcome earlier_, later_;
  std::vector<CostChange> changes_;
  std::vector<std::string> added_;  // the ids of the new faults and commands
  std::set<std::string> victims_;
  std::string action_ = "your change";
  Instant acted_ = Instant::max();
};

}  // namespace

std::optional<FinishedRun> finished_run(const run_file::RunFile& file) {
  std::optional<RunResult> result = file.result();
  std::optional<Scenario> scenario = run_file::scenario_of(file);
  if (!result || !scenario || result->end < result->planned_end) return std::nullopt;
  return FinishedRun{*std::move(scenario), *std::move(result)};
}

bool is_change_of(const RunResult& before, const RunResult& after) {
  return before.seed == after.seed && before.variant == after.variant && before.fingerprint != after.fingerprint;
}

std::string consequence_text(const FinishedRun& before, const FinishedRun& after, const run_file::RunFile& file,
                             const Claim* claim) {
  return Consequence(before, after, file).text(claim);
}

}  // namespace orrery::scene
