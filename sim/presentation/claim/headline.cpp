#include "presentation/claim/headline.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "presentation/cards/phrases.h"
#include "presentation/claim/chapters.h"
#include "presentation/claim/framing.h"
#include "run/captions.h"
namespace orrery::scene {

namespace {

// The groups of conditions that quote the narration or recall a fault. No real group can have these names.
constexpr std::string_view kNarratedGroup = "(narration)", kPastFaultGroup = "(past fault)";

class NarrationContributor final : public Contributor {
 public:
  explicit NarrationContributor(const RunInput& input) : file_(input.file), marks_(input.marks) {}

  void refresh() override {
    const auto first = std::ranges::find(marks_.all(), gui::MarkKind::violation, &gui::Mark::kind);
    if (first != marks_.all().end()) violation_ = *first;
    faults_ = fault_bars(file_, marks_, Instant::max());
    std::erase_if(faults_, [](const FaultBar& fault) { return fault.from == fault.to; });
    // A node that only starts late explains less than any later fault.
    if (!faults_.empty() && faults_.back().from > Instant::start())
      std::erase_if(faults_, [](const FaultBar& fault) { return fault.from == Instant::start(); });
    if (const std::optional<RunResult> result = file_.result()) invariants_ = invariants_text(*result);
  }

  void add(const run_file::Frame& frame, Content& content) override {
    const bool has_loss = std::ranges::count(content.conditions, Condition::Rank::loss, &Condition::rank) > 0;
    if (violation_ && violation_->event <= frame.event && !has_loss)
      content.conditions.push_back({Condition::Rank::loss, violation_text(*violation_)});

    recall_faults(frame, content);

    const Duration recent = file_.info().end.since_start() / 15;
    for (auto mark = std::ranges::upper_bound(marks_.all(), frame.event, {}, &gui::Mark::event);
         mark != marks_.all().begin();) {
      --mark;
      if (mark->time < frame.time - recent || mark->time.since_start() < recent)
        break;  // stale, or part of the start-up
      if (mark->kind != gui::MarkKind::note || mark->node == kNoNode || mark->tone == Tone::down ||
          mark->tone == Tone::paused)
        continue;
      content.conditions.push_back(
          {Condition::Rank::steady,
           fmt::format("At {}, {}", time_text(mark->time), mark->text.substr(0, mark->text.find_first_of(":;"))),
           std::string(kNarratedGroup)});
      break;
    }
  }

 private:
  // In words, as far as the best known ones are checked.
  static std::string invariants_text(const RunResult& result) {
    constexpr std::pair<std::string_view, std::string_view> kKnown[] = {
        {"election-safety", "no term has had two leaders"},
        {"nothing-lost", "no acknowledged write is lost"},
        {"linearizability", "no read has been stale"}};
    std::vector<std::string_view> held;
    for (const auto& [name, text] : kKnown)
      for (const auto& invariant : result.invariants)
        if (invariant.name == name && std::ranges::count(held, text) == 0) held.push_back(text);
    if (held.empty()) return result.invariants.empty() ? "" : "no invariant is violated";
    return held.size() == 1 ? std::string(held[0]) : fmt::format("{} and {}", held.front(), held.back());
  }

  // A fault that is over still explains what follows it, and many that did no harm are a result.
  void recall_faults(const run_file::Frame& frame, Content& content) const {
    constexpr std::size_t kManyKinds = 4;
    const std::span begun(faults_.begin(), std::ranges::upper_bound(faults_, frame.event, {}, &FaultBar::event));
    if (begun.empty()) return;
    const FaultBar& last = *std::ranges::max_element(begun, {}, &FaultBar::to);
    const auto alike = std::ranges::count(begun, last.noun, &FaultBar::noun);
    std::set<std::string_view> nouns;
    for (const FaultBar& fault : begun) nouns.insert(fault.noun);
    const bool are_mixed = nouns.size() >= kManyKinds;
    if (are_mixed && !invariants_.empty() && !(violation_ && violation_->event <= frame.event))
      content.conditions.push_back({Condition::Rank::averted,
                                    fmt::format("After {} faults, {}", begun.size(), invariants_),
                                    std::string(kPastFaultGroup)});
    if (last.to >= frame.time || are_mixed) return;
    const bool has_one_target = std::ranges::count(begun, last.label, &FaultBar::label) == alike;
    const std::string plural = last.noun + (last.noun.ends_with('h') || last.noun.ends_with('s') ? "es" : "s");
    content.conditions.push_back({Condition::Rank::steady,
                                  alike == 1 ? "After the " + last.label
                                             : fmt::format("After {} {}{}", alike, plural,
                                                           has_one_target && last.label.starts_with(last.noun)
                                                               ? last.label.substr(last.noun.size())
                                                               : ""),
                                  std::string(kPastFaultGroup)});
  }

  static std::string time_text(Instant time) {
    return fmt::format("{} s", std::floor(time.seconds() * 100 + 1e-6) / 100);
  }

  static std::string violation_text(const gui::Mark& mark) {
    const std::string invariant = mark.text.substr(0, mark.text.find(' '));
    std::string text = mark.text.substr(mark.text.find(": ") + 2);
    // The ledger's count is that of the whole run, which is not known yet.
    if (const std::size_t first = text.find(", the first"); first != std::string::npos) {
      const std::size_t digits = text.starts_with("1 ") ? 0 : text.find_first_not_of("0123456789");
      return (digits > 0 ? "Some" : "") + text.substr(digits, first - digits);
    }
    // A name of one word is the standard term, and says more than the example.
    if (invariant.find('-') == std::string::npos)
      return fmt::format("{} was violated at {}", invariant, time_text(mark.time));
    text = text.substr(0, text.find_first_of(";\n"));
    if (const std::size_t open = text.find(" ("), close = text.find(')'); open < close && close != std::string::npos)
      text.erase(open, close + 1 - open);
    std::erase(text, '`');
    return fmt::format("Violation at {}: {}", time_text(mark.time), text);
  }

  const run_file::RunFile& file_;
  const gui::Marks& marks_;
  std::string invariants_;  // that hold; empty until the run has a result
  std::optional<gui::Mark> violation_;
  std::vector<FaultBar> faults_;  // those that last
};

// How much each group has to do with the point of the scenario.
std::map<std::string, int> relevance_by_group(const Scenario& scenario, const Expectation& figure) {
  std::map<std::string, int> relevance;
  const auto group_of = [](const Selector& nodes) {
    return nodes.instance.empty() ? nodes.group : std::string(group_of_instance(nodes.instance));
  };
  for (const Fault& fault : scenario.faults)
    if (const auto* target = std::get_if<Selector>(&fault.target)) relevance[group_of(*target)] = 1;
  for (const Group& group : scenario.groups)
    if (!scenario.patterns.empty() && group.kind->pattern == scenario.patterns.front()) relevance[group.name] += 3;
  if (figure.of) relevance[group_of(*figure.of)] += 2;
  return relevance;
}

bool has_consequence(const Condition& one) {
  return one.rank == Condition::Rank::choice && one.text.find(", so ") != std::string::npos;
}

std::string compose(const ContentReader& reader, const Content& content, bool is_rival) {
  using Rank = Condition::Rank;
  constexpr std::size_t kUsualLength = 110, kThreeSentencesMax = 140, kLengthMax = 160, kSentencesMax = 3;
  std::vector<Condition> candidates = content.conditions;
  std::map<std::string, int> relevance;
  bool is_about_requests = true, is_about_safety = false;
  if (const Scenario* scenario = reader.scenario()) {
    const Expectation figure = claimed_figure(*scenario);
    relevance = relevance_by_group(*scenario, figure);
    is_about_requests = figure.subject == "success_rate";
    is_about_safety = figure.subject == "stale_reads";
  }
  relevance[""] = -1;

  std::ranges::stable_sort(candidates, {}, [&](const Condition& condition) { return -relevance[condition.group]; });

  std::vector<Condition> chosen;
  std::size_t length = 0;
  const auto take = [&](Rank rank, std::size_t limit, auto is_wanted) {
    for (const Condition& candidate : candidates) {
      const auto repeats = [&](const Condition& said) {
        return said.text.find(candidate.text) != std::string::npos ||
               candidate.text.find(said.text) != std::string::npos;
      };
      if (candidate.rank != rank || !is_wanted(candidate) || std::ranges::any_of(chosen, repeats)) continue;
      if (!chosen.empty() && (chosen.size() == kSentencesMax || length + candidate.text.size() > limit)) return false;
      chosen.push_back(candidate);
      length += candidate.text.size() + 2;
      return true;
    }
    return false;
  };
  const auto any = [](const Condition&) { return true; };
  const auto is_narrated = [](const Condition& condition) { return condition.group == kNarratedGroup; };
  const auto is_of_pattern = [&](const Condition& condition) {
    return !condition.group.empty() && !condition.group.starts_with('(');
  };

  const auto is_of_faults = [](const Condition& condition) { return condition.group == kPastFaultGroup; };

  // The effect, its cause and the pattern's reaction come before a second sentence of any rank.
  const bool has_loss = take(Rank::loss, kLengthMax, any);
  const bool is_verdict = !has_loss && take(Rank::averted, kLengthMax, is_of_faults);
  if (!has_loss) take(Rank::failing, kLengthMax, any);
  // A choice with its consequence explains a loss better than the ledger's short reason.
  if (const std::size_t reason = has_loss ? chosen[0].text.find(", because it ") : std::string::npos;
      reason != std::string::npos && std::ranges::any_of(candidates, [&](const Condition& one) {
        return one.group == chosen[0].group && has_consequence(one);
      })) {
    chosen[0].text.resize(reason);
    length = reason + 2;
  }
  const std::string effect = chosen.empty() ? "" : chosen.front().text;
  const auto room = [&] {
    return effect.find(", because") != std::string::npos ? kUsualLength
           : chosen.size() < 2                           ? kLengthMax
                                                         : kThreeSentencesMax;
  };
  const auto is_unsaid = [&](const Condition& choice) {
    // Its card states a choice too, so after a stated cause the headline takes it only if there is room.
    return effect.find("because it ") == std::string::npos &&
           effect.find("because " + choice.group) == std::string::npos &&
           (effect.find(", because") == std::string::npos || has_consequence(choice) ||
            effect.size() + choice.text.size() <= kUsualLength);
  };
  const bool is_troubled = !chosen.empty();
  // Why nothing has gone wrong is not seen in the events.
  if (is_verdict) take(Rank::averted, kLengthMax, is_of_pattern);
  take(Rank::fault, room(), any);
  const bool is_explained = !is_troubled && is_about_safety && take(Rank::choice, kLengthMax, has_consequence);
  bool has_reaction = (has_loss && take(Rank::choice, kLengthMax, is_unsaid)) ||
                      take(Rank::transition, is_explained ? kLengthMax : room(), any);
  if (is_troubled && !has_loss) has_reaction |= take(Rank::choice, kLengthMax, is_unsaid);
  if (!has_reaction && !has_loss)
    has_reaction =
        take(Rank::steady, room(), is_of_pattern) ||
        (!is_troubled && std::ranges::none_of(candidates, has_consequence) && take(Rank::routine, room(), any));
  if (!is_troubled && is_about_requests) take(Rank::averted, kThreeSentencesMax, any);
  const auto is_general = [](const Condition& condition) { return condition.group.empty(); };
  if (chosen.empty() && is_about_requests) take(Rank::steady, kUsualLength, is_general);
  if (!is_troubled && !is_explained) take(Rank::choice, chosen.size() < 2 ? kLengthMax : kThreeSentencesMax, any);
  for (const Rank rank : {Rank::failing, Rank::fault, Rank::transition}) take(rank, kUsualLength, any);
  if (chosen.empty()) has_reaction = take(Rank::routine, kLengthMax, any);
  // That requests succeed would only distract from a claim about something else.
  if ((chosen.empty() && !is_rival) || (chosen.size() < 2 && length < kUsualLength / 2 && is_about_requests))
    take(Rank::steady, kUsualLength, is_general);
  if (chosen.size() < 2 && !has_reaction && !is_rival) take(Rank::steady, kUsualLength, is_narrated);
  if (const auto choice = std::ranges::find_if(candidates, has_consequence);
      is_rival && choice != candidates.end() && std::ranges::count(chosen, Rank::choice, &Condition::rank) == 0)
    chosen.push_back(*choice);
  if (chosen.empty()) return is_rival ? "" : "No fault is active.";

  std::ranges::stable_sort(chosen.begin() + (is_verdict ? 1 : 0), chosen.end(), {}, &Condition::rank);
  // The consequence of a choice says more than one example of it.
  if (is_rival && has_consequence(chosen.back()) && chosen.front().text.starts_with("Violation"))
    chosen.erase(chosen.begin());
  const auto subject = [](const Condition& one) { return one.text.substr(0, one.text.find(' ')); };
  if (Condition& last = chosen.back(); !is_rival && chosen.size() > 1 && last.rank == Rank::choice &&
                                       subject(chosen[chosen.size() - 2]) == last.group && subject(last) == last.group)
    last.text.replace(0, last.group.size(), "It");
  std::string& first = chosen.front().text;
  const auto past = std::ranges::find_if(
      candidates, [&](const Condition& one) { return one.rank == Rank::steady && is_of_faults(one); });
  // A leader's tenure already names the crash that began it.
  const bool has_time = first.starts_with("After ") || first.starts_with("At ") || first.starts_with("Since ") ||
                        first.starts_with("Violation") || first.find("opened at ") != std::string::npos ||
                        (first.find(" since ") != std::string::npos && past != candidates.end() &&
                         past->text.find("crash") != std::string::npos);
  if (past != candidates.end() && !is_rival && !has_time && chosen.front().rank != Rank::choice &&
      length + past->text.size() <= kLengthMax + 20) {
    const std::string named = " of " + subject(chosen.front());
    first = fmt::format("{}, {}",
                        past->text.substr(0, past->text.size() - (past->text.ends_with(named) ? named.size() : 0)),
                        first == "Requests succeed" ? "requests succeed now" : phrase::uncapitalised(first));
  }
  std::string headline;
  for (const Condition& condition : chosen)
    headline.append(headline.empty() ? "" : " ").append(sentence_case(reader.file(), condition.text)).append(".");
  return headline;
}

}  // namespace

std::unique_ptr<Contributor> narration_contributor(const RunInput& input) {
  return std::make_unique<NarrationContributor>(input);
}

std::string headline_of(const ContentReader& reader, const Content& content) { return compose(reader, content, false); }

std::string RivalRun::difference_at(Instant time, const std::string& own) {
  // The variants of a composed system tell different stories, and are not compared.
  if (reader_.scenario() == nullptr || reader_.scenario()->patterns.size() >= kComposedPatterns) return {};
  Content content = reader_.at(frames_.at(std::min(time, file_.reached())));
  if (compose(reader_, content, false) == own) return {};
  std::erase_if(content.conditions, [&](const Condition& condition) {
    const std::size_t skipped = condition.rank == Condition::Rank::choice ? condition.group.size() : 1;
    const bool is_odd_decline = condition.text.ends_with(" declined") && !condition.text.starts_with("all ");
    return condition.rank == Condition::Rank::routine || is_odd_decline ||
           own.find(condition.text.substr(skipped) + ".") != std::string::npos;
  });
  if (std::ranges::all_of(content.conditions, [](const Condition& one) { return one.group.starts_with('('); }))
    return {};
  return compose(reader_, content, true);
}

}  // namespace orrery::scene
