// Shows a run's findings on the cards and in the headline. Their amounts are those of the whole run, so they appear
// only at its end.
#include <algorithm>

#include <fmt/format.h>

#include "run/findings/text.h"
#include "run/goals.h"
#include "run/run_file/closing.h"
#include "view/cards/phrases.h"
#include "view/claim/chapters.h"
#include "view/claim/claim.h"
#include "view/claim/headline.h"
#include "view/text_metrics.h"

namespace orrery::scene {

namespace {

class FindingCards final : public Contributor {
 public:
  explicit FindingCards(const RunInput& input) : input_(input), claimed_(claimed_figure(input.scenario).subject) {}

  void refresh() override {
    const std::optional<RunResult> result = input_.file.result();
    if (!result) return;
    // The period of an author's sentence may leave out a change, whereas that of the large figure includes it.
    if (claimed_figure(input_.scenario).during && is_changed(input_.scenario))
      closing_ = summary_text(result->findings);
    if (!input_.scenario.result.texts.empty()) return;
    closing_ = run_file::closing_sentence(input_.file, input_.scenario);
    const auto is_rate = [](const MetricFinding& one) { return one.name == "success_rate"; };
    const auto is_flawed = [&](const MetricFinding& one) { return is_rate(one) && one.figure != 1.0; };
    const auto is_in_doubt = [](const DataAccount& one) { return one.set_aside + one.unknown + one.lost > 0; };
    const bool failed_in_warm_up = result->warm_up > Duration() &&
                                   std::ranges::count(result->findings, Harm::failed_requests, &RunFinding::kind) > 0;
    if (!failed_in_warm_up && std::ranges::any_of(result->metrics, is_rate) &&
        std::ranges::none_of(result->metrics, is_flawed))
      all_clear_ = result->data.acknowledged > 0 && std::ranges::none_of(result->data.accounts, is_in_doubt)
                       ? "No request has failed and no write is lost"
                       : "No request has failed";
  }

  void add(const run_file::Frame& frame, Content& content) override {
    const std::span<const RunFinding> findings = input_.marks.findings();
    const bool is_over = frame.time >= input_.file.reached();
    for (const RunFinding& finding : findings) {
      const bool has_begun = is_over || (!finding.episodes.empty() && finding.episodes.front().begin <= frame.time);
      const bool is_claimed = has_own_claim(input_.scenario) && finding.evidence == claimed_;
      if (is_of_data(finding.kind) && !finding.is_minor && !is_claimed)
        add_damage(finding, has_begun, is_over, content);
      if (is_of_leaders(finding.kind) && !finding.is_minor && finding.episode_at(frame.time) != nullptr)
        add_leadership(finding, content);
      if (!finding.is_minor && !finding.episodes.empty() && !has_own_claim(input_.scenario))
        add_episode(finding, frame.time, has_begun, content);
    }
    // Only an author knows that a pattern's work is what spared the clients.
    if (!has_own_claim(input_.scenario))
      std::erase_if(content.conditions, [](const Condition& one) { return one.rank == Rank::averted; });
    for (const RunFinding& finding : findings)
      if (finding.kind == Harm::violation && finding.record <= frame.event && !finding.episodes.empty() &&
          finding.episodes.front().begin <= frame.time &&
          std::ranges::count(content.conditions, Rank::loss, &Condition::rank) == 0)
        content.conditions.push_back({Rank::loss, violation_text(finding), {}, true});
    if (!is_over) return;
    content.closing = closing_;
    if (closing_.empty() && !all_clear_.empty()) content.conditions.push_back({Rank::steady, all_clear_});
  }

 private:
  using Rank = Condition::Rank;

  // A job is in trouble between two of its runs if both suffer from the same faults.
  static bool lasts_until_later(const RunFinding& finding, Instant time) {
    const auto later = std::ranges::upper_bound(finding.episodes, time, {}, &Episode::begin);
    return later != finding.episodes.begin() && later != finding.episodes.end() && !later->faults.empty() &&
           later->faults == (later - 1)->faults;
  }

  void add_episode(const RunFinding& finding, Instant time, bool has_begun, Content& content) const {
    const bool is_present = finding.episode_at(time) != nullptr;
    if (finding.kind == Harm::stale_reads && has_begun && time <= finding.episodes.back().last)
      return content.conditions.push_back(
          {Rank::failing, fmt::format("Some reads by {} have been stale", finding.subject), finding.subject});
    if (finding.counts_requests()) {
      if (is_present) sharpen_failure(finding, content);
    } else if ((is_present && finding.resolution > Duration()) ||
               (finding.kind == Harm::failed_requests && lasts_until_later(finding, time))) {
      add_trouble(finding, content);
    }
  }

  // Adds what only the finding knows. A change of a setting is never in force as a fault is, so nothing else names it.
  void sharpen_failure(const RunFinding& finding, Content& content) const {
    const bool follows_change = std::ranges::any_of(input_.scenario.faults, [&](const Fault& fault) {
      return !fault.set.empty() && finding.faults == std::vector{fault.id};
    });
    for (Condition& one : content.conditions) {
      if (one.rank != Rank::failing || one.group != finding.subject || one.is_dated) continue;
      if (finding.spares_reads && !finding.faults.empty())
        one.text = fmt::format("Writes from {} fail, but reads succeed", finding.subject);
      if (follows_change) one.text = fmt::format("After {}, {}", finding.occasion, phrase::uncapitalised(one.text));
      one.is_dated = follows_change;
    }
  }

  // What the pattern says of the group becomes the first thing to say.
  static void add_trouble(const RunFinding& finding, Content& content) {
    const auto told = std::ranges::find_if(content.conditions, [&](const Condition& one) {
      return one.group == finding.subject && one.rank <= Rank::transition && one.fact != Fact::fault;
    });
    if (told != content.conditions.end())
      told->rank = std::min(told->rank, Rank::failing);
    else if (finding.kind == Harm::failed_requests)
      content.conditions.push_back({Rank::failing, label_text(finding)});
    else if (finding.kind == Harm::backlog)
      content.conditions.push_back({Rank::failing, fmt::format("Events reach {} late", finding.subject)});
  }

  // A pattern tells of each election, but not that they cannot succeed.
  static void add_leadership(const RunFinding& finding, Content& content) {
    const std::string state =
        fmt::format("{} {}", finding.kind == Harm::no_leader ? "no" : "more than one", finding.role);
    content.headings[finding.subject] = {state, Ink::refusing};
    if (finding.kind == Harm::no_leader && finding.is_ongoing && !finding.mechanism.empty())
      content.conditions.push_back({Rank::failing,
                                    fmt::format("{} has {}: {}", finding.subject, state, finding.mechanism[0].text),
                                    finding.subject, true});
  }

  // A name of one word is the standard term, and says more than the example.
  static std::string violation_text(const RunFinding& finding) {
    constexpr double kWidthMax = 720;
    const std::string time = phrase::instant(finding.episodes.front().begin);
    std::string example = picture::clauses_within(finding.example.substr(0, finding.example.find('\n')), kWidthMax);
    std::erase(example, '`');
    std::string brief = fmt::format("{} was violated at {}", phrase::invariant(finding.evidence), time);
    if (finding.evidence.find('-') == std::string::npos || example.empty()) return brief;
    return phrase::fitting(fmt::format("Violation at {}: {}", time, example), brief);
  }

  // A pattern's own account of the damage is more specific, and has the present count as far as it can tell.
  void add_damage(const RunFinding& finding, bool has_begun, bool is_over, Content& content) const {
    const GroupSpec* group = input_.system.find(finding.subject);
    const auto told = std::ranges::find_if(content.conditions, [&](const Condition& one) {
      return one.rank == Rank::loss && one.group == finding.subject;
    });
    const bool is_told = told != content.conditions.end();
    if (is_told && is_over && finding.kind == Harm::lost_data && finding.series.empty())
      told->text = harm_text(finding);
    if (group == nullptr || !(is_told || has_begun)) return;
    if (!finding.risk.empty() && std::ranges::count(content.conditions, Rank::choice, &Condition::rank) == 0)
      content.conditions.push_back({Rank::choice, finding.blamed + " " + finding.risk, finding.blamed});
    if (is_told) return;
    const auto text_of = [&](const RunFinding& one) {
      return is_over ? amount_text(one) + " " + label_text(one) : label_text(one);
    };
    const std::string since = is_over || finding.resolution > Duration() ? "" : onset_text(finding);
    content.conditions.push_back({Rank::loss, text_of(finding) + since, finding.subject, !since.empty()});

    RunFinding unnamed = finding;
    unnamed.subject.clear();
    const auto mark = [&](Card& card) {
      card.parts.insert(card.parts.begin(), {.label = {text_of(unnamed), Ink::refusing}});
    };
    if (group->nodes.size() > 1) {
      mark(content.groups[group->name]);
      unnamed.subject = "the group";
    }
    const std::optional<run_file::Event> first = input_.file.event(finding.record);
    const bool is_member = first && std::ranges::binary_search(group->nodes, first->record.node);
    mark(content.nodes[index(is_member ? first->record.node : group->nodes.front())]);
  }

  const RunInput input_;
  const std::string claimed_;        // the large figure shows this metric
  std::string closing_, all_clear_;  // where no `result` describes the run
};

}  // namespace

std::unique_ptr<Contributor> finding_cards(const RunInput& input) { return std::make_unique<FindingCards>(input); }

}  // namespace orrery::scene
