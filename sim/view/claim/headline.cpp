#include "view/claim/headline.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "base/text/words.h"
#include "patterns/registry.h"
#include "run/findings/text.h"
#include "run/findings/thresholds.h"
#include "view/cards/phrases.h"
#include "view/claim/chapters.h"
#include "view/claim/framing.h"

namespace orrery::scene {

namespace {

// The groups of conditions that quote the narration or recall a fault. No real group can have these names.
constexpr std::string_view kNarratedGroup = "(narration)", kPastFaultGroup = "(past fault)";

class NarrationContributor final : public Contributor {
 public:
  explicit NarrationContributor(const RunInput& input) : file_(input.file), marks_(input.marks) {}

  void refresh() override {
    faults_ = fault_bars(file_, marks_, Instant::max());
    std::erase_if(faults_, [](const FaultBar& fault) { return fault.from == fault.to; });
    // A node that only starts late explains less than any later fault.
    if (!faults_.empty() && faults_.back().from > Instant::start())
      std::erase_if(faults_, [](const FaultBar& fault) { return fault.from == Instant::start(); });
    if (const std::optional<RunResult> result = file_.result()) invariants_ = invariants_text(*result);
  }

  void add(const run_file::Frame& frame, Content& content) override {
    recall_faults(frame, content);

    const Duration recent = file_.info().end.since_start() / 15;
    for (auto mark = std::ranges::upper_bound(marks_.all(), frame.event, {}, &view::Mark::event);
         mark != marks_.all().begin();) {
      --mark;
      if (mark->time < frame.time - recent || mark->time.since_start() < recent)
        break;  // stale, or part of the start-up
      // A note about a period is stored with the last event before that period's end.
      if (mark->time > frame.time) continue;
      if (mark->kind != view::MarkKind::note || mark->node == kNoNode || mark->tone == Tone::down ||
          mark->tone == Tone::paused)
        continue;
      content.conditions.push_back(
          {Condition::Rank::steady,
           fmt::format("At {}, {}", phrase::instant(mark->time), mark->text.substr(0, mark->text.find_first_of(":;"))),
           std::string(kNarratedGroup), true});
      break;
    }
  }

 private:
  // In words, as far as the best known ones are checked.
  static std::string invariants_text(const RunResult& result) {
    constexpr std::pair<std::string_view, std::string_view> kKnown[] = {
        {"election-safety", "no term has had two leaders"},
        {"no-lost-writes", "no acknowledged write is lost"},
        {"linearizability", "no read has been stale"}};
    std::vector<std::string_view> held;
    for (const auto& [name, text] : kKnown)
      for (const auto& invariant : result.invariants)
        if (invariant.name == name && invariant.state() == InvariantFinding::State::held &&
            std::ranges::count(held, text) == 0)
          held.push_back(text);
    const bool may_be_violated = std::ranges::any_of(
        result.invariants, [](const InvariantFinding& one) { return one.breach_count + one.doubt_count > 0; });
    if (held.empty()) return result.invariants.empty() || may_be_violated ? "" : "no invariant is violated";
    return held.size() == 1 ? std::string(held[0]) : fmt::format("{} and {}", held.front(), held.back());
  }

  // A fault that is over still explains what follows it, and many that did no harm are a result.
  void recall_faults(const run_file::Frame& frame, Content& content) const {
    constexpr std::size_t kManyKinds = 4;
    const std::span begun(faults_.begin(), std::ranges::upper_bound(faults_, frame.event, {}, &FaultBar::event));
    if (begun.empty()) return;
    const auto faults = marks_.inForce(frame.event);
    const bool is_in_surge = faults.size() == 1 && faults[0]->verb == name_id("overload");
    const FaultBar& last = is_in_surge ? begun.back() : *std::ranges::max_element(begun, {}, &FaultBar::to);
    const auto alike = std::ranges::count(begun, last.noun, &FaultBar::noun);
    std::set<std::string_view> nouns;
    for (const FaultBar& fault : begun) nouns.insert(fault.noun);
    const bool are_mixed = nouns.size() >= kManyKinds;
    if (are_mixed && !invariants_.empty())
      content.conditions.push_back({Condition::Rank::averted,
                                    fmt::format("After {} faults, {}", begun.size(), invariants_),
                                    std::string(kPastFaultGroup), true});
    if (last.to >= frame.time || are_mixed) return;
    const bool has_one_target = std::ranges::count(begun, last.label, &FaultBar::label) == alike;
    const std::string plural = last.noun + (last.noun.ends_with('h') || last.noun.ends_with('s') ? "es" : "s");
    content.conditions.push_back({Condition::Rank::steady,
                                  alike == 1 ? "After the " + last.label
                                             : fmt::format("After {} {}{}", alike, plural,
                                                           has_one_target ? last.label.substr(last.noun.size()) : ""),
                                  std::string(kPastFaultGroup)});
  }

  const run_file::RunFile& file_;
  const view::Marks& marks_;
  std::string invariants_;        // that hold; empty until the run has a result
  std::vector<FaultBar> faults_;  // those that last
};

// How much each group has to do with the point of the scenario.
std::map<std::string, int> relevance_by_group(const Scenario& scenario, const Expectation& figure,
                                              std::span<const RunFinding> findings) {
  std::map<std::string, int> relevance;
  const auto group_of = [](const Selector& nodes) {
    return nodes.instance.empty() ? nodes.group : std::string(group_of_instance(nodes.instance));
  };
  const RunFinding* main = has_own_claim(scenario) ? nullptr : leading_finding(findings);
  for (const Fault& fault : scenario.faults)
    if (const auto* target = std::get_if<Selector>(&fault.target)) {
      int& score = relevance[group_of(*target)];
      score = std::max(score, main != nullptr && std::ranges::count(main->faults, fault.id) > 0 ? 5 : 1);
    }
  for (const Group& group : scenario.groups)
    if (!scenario.patterns.empty() && group.kind->pattern == scenario.patterns.front()) relevance[group.name] += 3;
  if (main != nullptr) relevance[main->subject] += 3;
  relevance[""] = -1;
  if (figure.of) relevance[group_of(*figure.of)] += 2;
  return relevance;
}

bool is_narrated(const Condition& one) { return one.group == kNarratedGroup; }
bool is_of_faults(const Condition& one) { return one.group == kPastFaultGroup; }
bool fits_headline(std::string_view text) { return words(text).size() <= findings::kHeadlineWords; }

// What a condition contributes to a headline.
enum class Topic : std::uint8_t {
  loss,
  failure,
  fault,
  strain,
  past_fault,
  reaction,
  state,
  requests,
  averted,
  survival,
  choice,
  routine,
  narration
};

Topic headline_topic(const Condition& one) {
  switch (one.rank) {
    case Condition::Rank::loss: return Topic::loss;
    case Condition::Rank::failing: return Topic::failure;
    case Condition::Rank::fault: return one.fact == Fact::fault ? Topic::fault : Topic::strain;
    case Condition::Rank::transition: return Topic::reaction;
    case Condition::Rank::averted: return is_of_faults(one) ? Topic::survival : Topic::averted;
    case Condition::Rank::choice: return Topic::choice;
    case Condition::Rank::routine: return Topic::routine;
    case Condition::Rank::steady: break;
  }
  if (is_of_faults(one)) return Topic::past_fault;
  return is_narrated(one) ? Topic::narration : one.group.empty() ? Topic::requests : Topic::state;
}

// The topics that can fill the two sentences, the best first.
struct SentencePlan {
  std::vector<Topic> effect, mechanism;
};

SentencePlan sentence_plan(const Scenario* scenario, bool is_rival) {
  using enum Topic;
  // A rival's line must keep the setting in which it differs.
  if (is_rival)
    return {{choice, loss, failure, reaction, state, averted}, {loss, failure, reaction, strain, state, averted}};
  // An author's scenario is about its pattern. On a user's system, one group's routine would hide whether the whole
  // works.
  if (scenario != nullptr && has_own_claim(*scenario))
    return {{loss, survival, failure, reaction, strain, state, averted, routine, choice, requests, narration},
            {reaction, choice, strain, averted, state, routine, requests, narration}};
  return {{loss, failure, requests, reaction, strain, state, routine, narration},
          {choice, strain, reaction, failure, state, narration}};
}

// The conditions that have not been said yet, the most relevant first.
class Candidates {
 public:
  Candidates(const ContentReader& reader, std::vector<Condition> conditions) : all_(std::move(conditions)) {
    const Scenario* scenario = reader.scenario();
    if (scenario == nullptr) return;
    auto relevance = relevance_by_group(*scenario, claimed_figure(*scenario), reader.marks().findings());
    std::ranges::stable_sort(all_, {}, [&](const Condition& one) { return -relevance[one.group]; });
  }

  // Its text is empty if there is none.
  Condition take(const std::vector<Topic>& topics, bool is_for_headline) {
    for (const Topic topic : topics)
      for (Condition one : all_) {
        if (headline_topic(one) != topic || (is_for_headline && !fits_headline(one.text))) continue;
        std::erase_if(all_, [&](const Condition& other) { return other.text == one.text; });
        return one;
      }
    return {};
  }

 private:
  std::vector<Condition> all_;
};

// One sentence if that is short enough. Otherwise a present cause has its own, and a past one is left out.
std::vector<std::string> cause_and_effect(const Condition& cause, const Condition& effect) {
  const bool is_past = headline_topic(cause) == Topic::past_fault;
  const Topic topic = headline_topic(effect);
  if (cause.text.empty() || topic == Topic::survival) return {effect.text};
  const bool is_unharmed = topic == Topic::requests || topic == Topic::averted;
  const std::string both = cause.text +
                           (is_past       ? ", "
                            : is_unharmed ? "; "
                                          : ", and ") +
                           phrase::uncapitalised(effect.text);
  const bool can_join =
      !effect.text.empty() && !effect.is_dated && topic != Topic::choice && cause.text.find(':') == std::string::npos;
  if (can_join && fits_headline(both)) return {both};
  return {is_past ? "" : cause.text, effect.text};
}

std::string compose(const ContentReader& reader, const Content& content, bool is_rival) {
  const SentencePlan plan = sentence_plan(reader.scenario(), is_rival);
  Candidates candidates(reader, content.conditions);
  const Condition effect = candidates.take(plan.effect, true);
  const Condition cause = is_rival ? Condition() : candidates.take({Topic::fault, Topic::past_fault}, true);
  std::vector<std::string> sentences = cause_and_effect(cause, effect);
  // Naming only one of two faults would blame it.
  if (const Condition second = is_rival ? Condition() : candidates.take({Topic::fault}, true); !second.text.empty()) {
    Condition both = cause;
    both.text += ", " + phrase::uncapitalised(second.text);
    if (std::vector<std::string> joined = cause_and_effect(both, effect); joined.size() == 1)
      sentences = std::move(joined);
    else
      sentences.push_back(second.text);
  }
  // A setting explains a loss better than any reaction does.
  if (effect.rank == Condition::Rank::loss) sentences.push_back(candidates.take({Topic::choice}, false).text);
  sentences.push_back(candidates.take(plan.mechanism, false).text);
  std::erase(sentences, "");
  if (sentences.empty()) return is_rival ? "" : "No fault is active.";
  const std::string headline = sentence_case(reader.file(), sentences[0]) + ".";
  return sentences.size() == 1 ? headline : headline + " " + sentence_case(reader.file(), sentences[1]) + ".";
}

}  // namespace

std::unique_ptr<Contributor> narration_contributor(const RunInput& input) {
  return std::make_unique<NarrationContributor>(input);
}

std::string headline_of(const ContentReader& reader, const Content& content) {
  return content.closing.empty() ? compose(reader, content, false) : content.closing;
}

std::string RivalRun::difference_at(Instant time, const Content& own) {
  // The variants of a composed system tell different stories, and are not compared.
  if (reader_.scenario() == nullptr || reader_.scenario()->patterns.size() >= kComposedPatterns) return {};
  Content content = reader_.at(frames_.at(std::min(time, file_.reached())));
  std::erase_if(content.conditions, [&](const Condition& one) {
    return one.rank == Condition::Rank::routine || is_narrated(one) || is_of_faults(one) ||
           std::ranges::count(own.conditions, one.text, &Condition::text) > 0;
  });
  return compose(reader_, content, true);
}

}  // namespace orrery::scene
