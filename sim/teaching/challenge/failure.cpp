#include "teaching/challenge/failure.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "base/text/replace.h"
#include "base/text/words.h"
#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/checks.h"
#include "run/findings/clues.h"
#include "run/findings/text.h"
#include "teaching/challenge/quantities.h"
#include "teaching/challenge/stage.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

// A stage that met all of its goals has failed by damage or by an invariant.
struct MissedGoal {
  std::string label = {}, group = {};
  const Metric* metric = nullptr;
  bool is_of_invariants = true;
  bool is_upper_bound = false;
  Instant begin = {}, end = {};

  bool is_of_waiting() const {
    return metric != nullptr && metric->unit == MetricUnit::duration && metric->form == MetricForm::histogram;
  }
  // It limits something that is no harm in itself, such as a bill or a load.
  bool limits_use() const {
    return is_upper_bound && metric != nullptr && metric->harm == Harm::none && !is_of_waiting();
  }
  std::string period() const { return fmt::format("from {} to {}", when_text(begin), when_text(end)); }
};

MissedGoal missed_goal(const Stage& stage, const Design& design, const Scenario& scenario, const RunResult& result) {
  MissedGoal goal{.end = result.end};
  const auto missed = std::ranges::find(result.expectations, verdict_of(result),
                                        [](const ExpectationFinding& one) { return one.finding.verdict; });
  if (missed == result.expectations.end()) return goal;
  const auto position = static_cast<std::size_t>(missed - result.expectations.begin());
  const Expectation& expected = scenario.expectations.at(position);
  goal.label = label_of(stage, design, position);
  if (expected.of) goal.group = expected.of->group;
  if (expected.kind == ExpectationKind::metric) goal.metric = find_metric(expected.subject);
  goal.is_of_invariants = expected.kind == ExpectationKind::invariants;
  goal.is_upper_bound = !expected.at_least;
  if (const auto& window = expected.during; window && window->begin.fault.empty() && window->end.fault.empty()) {
    goal.begin = Instant() + window->begin.offset;
    goal.end = Instant() + window->end.offset;
  }
  return goal;
}

template <class Predicate>
bool names_group(const RunFinding& finding, Predicate fits) {
  return fits(finding.subject) || std::ranges::any_of(finding.mechanism, [&](const Reason& reason) {
           return fits(reason.group) || fits(reason.target);
         });
}

bool occurs_during(const RunFinding& finding, const MissedGoal& goal) {
  return finding.episodes.empty() || std::ranges::any_of(finding.episodes, [&](const Episode& episode) {
           return episode.begin <= goal.end && (episode.last >= goal.begin || finding.is_ongoing);
         });
}

// False for damage that the stage accepts.
bool fails_stage(const RunFinding& finding, const RunResult& result) {
  if (finding.source == RunFinding::Source::invariant)
    return std::ranges::any_of(checks_of(result), [&](const Check& check) {
      return check.name == finding.evidence && check.verdict == Verdict::failed;
    });
  return std::ranges::any_of(result.harms, [&](const RunHarm& harm) {
    return harm.status == RunHarm::Status::unaccepted && harm.name.subject == finding.subject &&
           harm.metric == finding.evidence;
  });
}

// Compared in order; true is more relevant.
using Relevance = std::array<bool, 5>;

// A finding must measure the goal's harm, or occur in the goal's period at its group or at a neighbour of that.
std::optional<Relevance> relevance(const RunFinding& finding, const MissedGoal& goal, const RunResult& result,
                                   const YamlNode& system) {
  if (finding.kind == Harm::missed_expectation || finding.evidence == kMetNothing) return std::nullopt;
  if (goal.is_of_invariants) {
    if (finding.kind > Harm::repeated_data) return std::nullopt;
    return Relevance{fails_stage(finding, result), !finding.is_minor};
  }
  // No finding explains the events or the state that a goal can ask about.
  if (goal.metric == nullptr) return std::nullopt;
  const auto is_own = [&](const std::string& group) { return goal.group.empty() || group == goal.group; };
  const auto is_near = [&](const std::string& group) {
    return is_own(group) ||
           (!group.empty() && (has_spot(system, {group, goal.group}) || has_spot(system, {goal.group, group})));
  };
  const bool is_in_period = occurs_during(finding, goal);
  const bool has_metric = is_own(finding.subject) && finding.evidence == goal.metric->name;
  const bool has_harm = is_own(finding.subject) && finding.kind == goal.metric->harm;
  if (!has_metric && !has_harm && (finding.is_declined || !is_in_period || !names_group(finding, is_near)))
    return std::nullopt;
  // Slow requests are minor if they went on to fail, and the failure then says more.
  const bool follows = finding.is_minor && finding.counts_requests();
  return Relevance{has_metric && is_in_period && !follows, has_harm, is_own(finding.subject) && !finding.is_minor,
                   names_group(finding, is_own), !finding.is_minor};
}

// Among equals the first, which is the most severe. Null if there is none.
const RunFinding* finding_for(const MissedGoal& goal, const RunResult& result, const YamlNode& system) {
  const auto relevance_of = [&](const RunFinding& one) { return relevance(one, goal, result, system); };
  const auto best = std::ranges::max_element(result.findings, {}, relevance_of);
  return best != result.findings.end() && relevance_of(*best) ? &*best : nullptr;
}

// Unlike a headline, it never leaves out the time.
std::string when_sentence(const RunFinding& finding, const MissedGoal& goal) {
  if (finding.source == RunFinding::Source::survival) return headline_text(finding);
  std::string text = dated_text(finding);
  if (finding.episodes.empty() && finding.cause.empty()) text += ", " + goal.period();
  if (!finding.occasion.empty())
    return fmt::format("After {}, {}.", finding.cause.empty() ? finding.occasion : finding.cause, text);
  if (!finding.saturated.empty()) return fmt::format("{} was saturated, and {}.", finding.saturated, text);
  if (text.starts_with("the ")) text[0] = 'T';
  return text + ".";
}

std::string why_of(RunFinding finding, const MissedGoal& goal) {
  // The setting that is blamed would give the cure away.
  finding.setting.clear();
  // The example of a backlog would be a third sentence.
  if (finding.kind == Harm::backlog && !finding.mechanism.empty()) finding.example.clear();
  const std::string when = when_sentence(finding, goal), mechanism = why_text(finding);
  return mechanism.empty() ? when : fmt::format("{} {}", when, mechanism);
}

// Words a finding in a way that is the same for all designs and seeds that share it.
class CauseWording {
 public:
  explicit CauseWording(const Design& design) : design_(design) {}

  std::string harm_of(RunFinding finding) const {
    if (finding.source == RunFinding::Source::invariant)
      return fmt::format("the guarantee {} was broken", finding.evidence);
    finding.subject = name_of(finding.subject);
    if (finding.kind == Harm::backlog && finding.resolution > Duration()) return finding.subject + " fell behind";
    finding.amount = 2;
    finding.spares_reads = false;
    const std::string label = label_text(finding);
    return label.starts_with("of ") ? "some" + label.substr(2) : label;
  }

  // A risk is the flaw of the design, so it says the most. A queue says little without its origin.
  std::string mechanism_of(const RunFinding& finding) const {
    if (!finding.risk.empty() && !has_digit(design_.names.given_text(finding.risk, design_.tree)))
      return fmt::format("{} {}", name_of(finding.blamed), design_.names.given_text(finding.risk, design_.tree));
    const Reason* first = first_reason(finding, [](Clue::Stage stage) { return stage != Clue::recovery; });
    if (first == nullptr) return {};
    const Reason* origin = first_reason(finding, [](Clue::Stage stage) { return stage == Clue::origin; });
    if (clue_of(*first)->stage != Clue::queue) return clause_of(*first);
    if (origin != nullptr) return fmt::format("{}, and {}", clause_of(*first), clause_of(*origin));
    if (finding.saturated.empty() || finding.saturated == first->group) return clause_of(*first);
    return fmt::format("{}, and {} was saturated", clause_of(*first), name_of(finding.saturated));
  }

  // What the design did in response, such as retrying or scaling.
  std::string reaction_of(const RunFinding& finding) const {
    const Reason* reaction = first_reason(finding, [](Clue::Stage stage) { return stage == Clue::reaction; });
    return reaction != nullptr ? clause_of(*reaction) : "";
  }

 private:
  static const Clue* clue_of(const Reason& reason) { return findings::find_clue(name_id(reason.clue)); }

  static const Reason* first_reason(const RunFinding& finding, bool (*fits)(Clue::Stage)) {
    for (const Reason& reason : finding.mechanism)
      if (const Clue* clue = clue_of(reason); clue != nullptr && fits(clue->stage)) return &reason;
    return nullptr;
  }

  std::string name_of(const std::string& group) const { return design_.names.given_text(group, design_.tree); }

  // See Clue::told for the gaps.
  std::string gap_text(std::string_view gap, const Reason& reason) const {
    const auto is_told = [&](std::string_view words) {
      return !words.empty() && reason.text.find(words) != std::string::npos;
    };
    if (const std::vector<std::string_view> choices = parts_between(gap, "|"); choices.size() > 1) {
      const auto told = std::find_if(choices.begin() + 1, choices.end(), is_told);
      return told != choices.end() ? std::string(*told) : "";
    }
    if (gap == "group" || gap == "one" || gap.starts_with("node")) return name_of(reason.group);
    if (gap == "target" || gap.starts_with("peer")) return name_of(reason.target);
    return gap == "s" ? "s" : gap == "duration" ? "some time" : "some";
  }

  // The clue's phrase without its optional parts and its time.
  std::string clause_of(const Reason& reason) const {
    std::string phrase(clue_of(reason)->told), text;
    for (const std::string_view time : {" at {time}", " by {time}", " until {time}"})
      phrase = replaced_all(phrase, time, "");
    for (std::string_view rest = phrase; !rest.empty();) {
      const char close = rest[0] == '[' ? ']' : rest[0] == '{' ? '}' : rest[0];
      const std::size_t length = std::min(rest.find(close), rest.size() - 1) + 1;
      if (length == 1) text += rest[0];
      if (rest[0] == '{') text += gap_text(rest.substr(1, length - 2), reason);
      rest.remove_prefix(length);
    }
    return text;
  }

  const Design& design_;
};

std::string joined_cause(const std::string& harm, const std::string& mechanism) {
  return mechanism.empty() ? harm : fmt::format("{}: {}", harm, mechanism);
}

}  // namespace

Failure failure_of(const Stage& stage, const Design& design, const Scenario& scenario, const RunResult& result) {
  if (passes(verdict_of(result))) return {"None of its goals applies to this design.", "the stage checked nothing"};
  const MissedGoal goal = missed_goal(stage, design, scenario, result);
  const std::string missed =
      goal.label.empty() ? "the data was not shown to be intact" : fmt::format("missed the goal “{}”", goal.label);
  if (const RunFinding* finding = finding_for(goal, result, design.tree)) {
    const CauseWording wording(design);
    const bool is_harm = finding->source == RunFinding::Source::ledger ||
                         (!goal.limits_use() && finding->source != RunFinding::Source::survival);
    return {why_of(*finding, goal), is_harm ? joined_cause(wording.harm_of(*finding), wording.mechanism_of(*finding))
                                            : joined_cause(missed, wording.reaction_of(*finding))};
  }
  const std::string when = fmt::format("The run missed this goal {}.", goal.period());
  if (verdict_of(result) == Verdict::undecided && goal.metric != nullptr)
    return {when + " Too few requests had been answered by then to show that it is met.",
            "too few requests were answered to show that a goal is met"};
  // A system that is always slow has no finding.
  if (const LoadFinding& load = result.load; goal.is_of_waiting() && !load.busiest.empty())
    return {fmt::format("{} The busiest group was {}, at {} of its capacity.", when, load.busiest,
                        short_figure(MetricUnit::percent, load.utilisation)),
            "requests were slow all the time"};
  return {when + " No failure explains that, so it follows from how the design works.", missed};
}

}  // namespace orrery::challenge
