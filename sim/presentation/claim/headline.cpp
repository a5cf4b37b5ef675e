#include "presentation/claim/headline.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "presentation/cards/phrases.h"
#include "presentation/claim/chapters.h"
#include "presentation/claim/framing.h"
#include "run/findings_text.h"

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
           fmt::format("At {}, {}", when_text(mark->time), mark->text.substr(0, mark->text.find_first_of(":;"))),
           std::string(kNarratedGroup), true});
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
        if (invariant.name == name && invariant.state() == InvariantFinding::State::held &&
            std::ranges::count(held, text) == 0)
          held.push_back(text);
    if (held.empty()) return result.invariants.empty() ? "" : "no invariant is violated";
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
  const gui::Marks& marks_;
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
  const Episode* main = findings.empty() || has_own_claim(scenario) ? nullptr : findings.front().largest_episode();
  for (const Fault& fault : scenario.faults)
    if (const auto* target = std::get_if<Selector>(&fault.target)) {
      int& score = relevance[group_of(*target)];
      score = std::max(score, main != nullptr && std::ranges::count(main->faults, fault.id) > 0 ? 5 : 1);
    }
  for (const Group& group : scenario.groups)
    if (!scenario.patterns.empty() && group.kind->pattern == scenario.patterns.front()) relevance[group.name] += 3;
  if (figure.of) relevance[group_of(*figure.of)] += 2;
  return relevance;
}

// Chooses the conditions of one headline.
class Selection {
 public:
  using Rank = Condition::Rank;
  static constexpr std::size_t kShort = 110, kUsual = 140, kLong = 170;  // characters

  Selection(std::vector<Condition> candidates, std::map<std::string, int> relevance)
      : candidates_(std::move(candidates)) {
    relevance[""] = -1;
    std::ranges::stable_sort(candidates_, {}, [&](const Condition& one) { return -relevance[one.group]; });
  }

  // Adds the most relevant one of the rank, unless the headline would then exceed the length.
  bool take(Rank rank, std::size_t limit, const std::function<bool(const Condition&)>& is_wanted = {},
            std::size_t sentences_max = 3) {
    const auto next = std::ranges::find_if(candidates_, [&](const Condition& one) {
      return one.rank == rank && (is_wanted == nullptr || is_wanted(one)) &&
             std::ranges::count(chosen, one.text, &Condition::text) == 0;
    });
    if (next == candidates_.end()) return false;
    if (!chosen.empty() && (chosen.size() >= sentences_max || length + next->text.size() > limit)) return false;
    chosen.push_back(*next);
    length += next->text.size() + 2;
    return true;
  }
  std::size_t room() const { return chosen.size() < 2 ? kLong : kUsual; }

  std::vector<Condition> chosen;
  std::size_t length = 0;

 private:
  std::vector<Condition> candidates_;
};

bool is_narrated(const Condition& one) { return one.group == kNarratedGroup; }
bool is_of_faults(const Condition& one) { return one.group == kPastFaultGroup; }
bool is_general(const Condition& one) { return one.group.empty(); }
bool is_of_pattern(const Condition& one) { return !is_general(one) && !is_narrated(one) && !is_of_faults(one); }

// The effect, its cause and the pattern's reaction come before a second sentence of any rank.
Selection select_conditions(const ContentReader& reader, const Content& content, bool is_rival) {
  using enum Condition::Rank;
  const Scenario* scenario = reader.scenario();
  constexpr std::size_t kShort = Selection::kShort, kLong = Selection::kLong;
  const Expectation figure = scenario != nullptr ? claimed_figure(*scenario) : Expectation();
  const bool is_authored = scenario != nullptr && has_own_claim(*scenario);
  const bool is_about_requests = !is_authored || figure.subject == "success_rate";
  const bool has_choice = std::ranges::count(content.conditions, choice, &Condition::rank) > 0;
  Selection said(content.conditions, scenario != nullptr
                                         ? relevance_by_group(*scenario, figure, reader.marks().findings())
                                         : std::map<std::string, int>());

  const bool has_loss = said.take(loss, kLong);
  const bool is_verdict = !has_loss && is_authored && said.take(averted, kLong, is_of_faults);
  const auto is_of_client = [&](const Condition& one) {
    const auto is_it = [&](const Group& group) { return group.name == one.group && group.kind->has_operations; };
    return scenario != nullptr && std::ranges::any_of(scenario->groups, is_it);
  };
  // The large figure shows the first finding, so the headline begins with it.
  const std::span<const RunFinding> findings = reader.marks().findings();
  const bool has_lead =
      !is_authored && !findings.empty() && findings[0].total == 0 &&
      said.take(failing, kLong, [&](const Condition& one) { return one.group == findings[0].subject; });
  if (is_authored ? !has_loss : !said.take(failing, kLong, is_of_client) && !has_lead) said.take(failing, kLong);
  const bool is_troubled = !said.chosen.empty();
  // Why nothing has gone wrong is not seen in the events.
  if (is_verdict) said.take(averted, kLong, is_of_pattern);
  said.take(fault, is_authored ? said.room() : kLong);
  // Naming only one of two faults would blame it.
  if (!is_authored) said.take(fault, kLong + 30, [](const Condition& one) { return one.fact == Fact::fault; }, 4);
  const bool is_explained = (is_rival || has_loss || figure.subject == "stale_reads") && said.take(choice, kLong);
  bool has_reaction =
      (has_loss && is_explained) ||
      said.take(transition, is_explained || !is_authored ? kLong : said.room(), {}, is_authored ? 3 : 4);
  if (is_troubled && !is_explained) has_reaction |= said.take(choice, kLong);
  // On a user's system, the routine of some group would hide whether the whole works.
  if (!is_authored && !is_troubled && !is_rival) said.take(steady, kLong, is_general, 4);
  if (!has_reaction && !has_loss && (is_authored || !is_troubled))
    has_reaction = said.take(steady, said.room(), is_of_pattern) ||
                   (!is_troubled && !has_choice && said.take(routine, said.room()));
  if (!is_troubled && is_about_requests) said.take(averted, Selection::kUsual);
  if (said.chosen.empty() && is_about_requests) said.take(steady, kShort, is_general);
  if (!is_troubled && !is_explained) said.take(choice, said.room());
  for (const Condition::Rank rank : {failing, fault, transition}) said.take(rank, kShort);
  if (said.chosen.empty()) has_reaction = said.take(routine, kLong);
  // That requests succeed would only distract from a claim about something else.
  if ((said.chosen.empty() && !is_rival) ||
      (said.chosen.size() < 2 && said.length < kShort / 2 && is_about_requests && is_authored))
    said.take(steady, kShort, is_general);
  if (said.chosen.size() < 2 && !has_reaction && !is_rival) said.take(steady, kShort, is_narrated);

  // A narrow header drops the last sentences, and a rival's line must keep the setting in which it differs.
  std::ranges::stable_sort(said.chosen.begin() + (is_verdict ? 1 : 0), said.chosen.end(), {},
                           [&](const Condition& one) { return std::pair(!is_rival || one.rank != choice, one.rank); });
  return said;
}

std::string compose(const ContentReader& reader, const Content& content, bool is_rival) {
  Selection said = select_conditions(reader, content, is_rival);
  if (said.chosen.empty()) return is_rival ? "" : "No fault is active.";
  Condition& first = said.chosen.front();
  const auto past = std::ranges::find_if(content.conditions, [](const Condition& one) {
    return one.rank == Condition::Rank::steady && is_of_faults(one);
  });
  if (past != content.conditions.end() && !is_rival && !first.is_dated && first.rank != Condition::Rank::choice &&
      said.length + past->text.size() <= Selection::kLong + 10) {
    first.text = fmt::format("{}, {}", past->text, phrase::uncapitalised(first.text));
  }
  std::string headline;
  for (const Condition& condition : said.chosen)
    headline.append(headline.empty() ? "" : " ").append(sentence_case(reader.file(), condition.text)).append(".");
  return headline;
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
