#include "presentation/claim/headline.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "presentation/claim/chapters.h"
#include "presentation/claim/framing.h"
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
  }

  void add(const run_file::Frame& frame, Content& content) override {
    const bool has_loss = std::ranges::count(content.conditions, Condition::Rank::loss, &Condition::rank) > 0;
    if (violation_ && violation_->event <= frame.event && !has_loss)
      content.conditions.push_back({Condition::Rank::loss, violation_text(*violation_)});

    const FaultBar* last = nullptr;
    for (const FaultBar& fault : faults_)
      if (fault.event <= frame.event && (last == nullptr || fault.to > last->to)) last = &fault;
    if (last != nullptr && last->to < frame.time)
      content.conditions.push_back({Condition::Rank::steady,
                                    fmt::format("The {} ended at {}", last->label, time_text(last->to)),
                                    std::string(kPastFaultGroup)});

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
  static std::string time_text(Instant time) {
    return fmt::format("{} s", std::floor(time.seconds() * 100 + 1e-6) / 100);
  }

  static std::string violation_text(const gui::Mark& mark) {
    const std::string invariant = mark.text.substr(0, mark.text.find(' '));
    std::string text = mark.text.substr(mark.text.find(": ") + 2);
    // The ledger counts over the whole run.
    if (const std::size_t first = text.find(", the first"); first != std::string::npos)
      return "In this run " + text.substr(0, first);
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
    if (!scenario.patterns.empty() && group.kind->pattern == scenario.patterns.front()) relevance[group.name] += 2;
  if (figure.of) relevance[group_of(*figure.of)] += 2;
  return relevance;
}

}  // namespace

std::unique_ptr<Contributor> narration_contributor(const RunInput& input) {
  return std::make_unique<NarrationContributor>(input);
}

std::string headline_of(const ContentReader& reader, const Content& content) {
  using Rank = Condition::Rank;
  constexpr std::size_t kUsualLength = 110, kThreeSentencesMax = 140, kLengthMax = 160, kSentencesMax = 3;
  std::vector<Condition> candidates = content.conditions;
  std::map<std::string, int> relevance;
  bool is_about_requests = true;
  if (const Scenario* scenario = reader.scenario()) {
    const Expectation figure = claimed_figure(*scenario);
    relevance = relevance_by_group(*scenario, figure);
    is_about_requests = figure.subject == "success_rate";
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

  // The effect, its cause and the pattern's reaction come before a second sentence of any rank.
  if (!take(Rank::loss, kLengthMax, any)) take(Rank::failing, kLengthMax, any);
  const bool has_cause = !chosen.empty() && chosen.front().text.find(", because") != std::string::npos;
  const auto room = [&] { return has_cause ? kUsualLength : chosen.size() < 2 ? kLengthMax : kThreeSentencesMax; };
  take(Rank::fault, room(), any);
  const bool has_loss = !chosen.empty() && chosen.front().rank == Rank::loss;
  const bool has_reaction =
      take(Rank::transition, room(), any) || (!has_loss && take(Rank::steady, room(), is_of_pattern));
  if (!has_loss && is_about_requests) take(Rank::averted, kThreeSentencesMax, any);
  for (const Rank rank : {Rank::failing, Rank::fault, Rank::transition}) take(rank, kUsualLength, any);
  if (!has_cause) take(Rank::choice, kThreeSentencesMax, any);
  if (chosen.size() == 1 && !has_loss)
    take(Rank::steady, kUsualLength, [&](const Condition& condition) {
      return is_of_pattern(condition) && condition.group != chosen.front().group;
    });
  // That requests succeed would only distract from a claim about something else.
  if (chosen.empty() || (chosen.size() < 2 && length < kUsualLength / 2 + 10 && is_about_requests))
    take(Rank::steady, kUsualLength, [](const Condition& condition) { return condition.group.empty(); });
  // It explains a recovery, or failures that outlast their cause.
  if ((chosen.size() < 2 && !has_reaction && !has_loss) || (!chosen.empty() && chosen.front().rank == Rank::failing))
    take(Rank::steady, kThreeSentencesMax,
         [](const Condition& condition) { return condition.group == kPastFaultGroup; });
  if (chosen.size() < 2 && !has_reaction) take(Rank::steady, kUsualLength, is_narrated);
  if (chosen.empty()) return "No fault is active.";

  std::ranges::stable_sort(chosen, {}, &Condition::rank);
  std::string headline;
  for (const Condition& condition : chosen)
    headline.append(headline.empty() ? "" : " ").append(sentence_case(reader.file(), condition.text)).append(".");
  return headline;
}

}  // namespace orrery::scene
