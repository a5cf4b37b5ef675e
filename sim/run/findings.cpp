#include "run/findings.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "run/findings_text.h"
#include "scenario/expectations/read_sentence.h"

namespace orrery {

namespace {

RunFinding incident_finding(Harm kind, const DataAccount& account, std::string metric, const DataIncident& first) {
  RunFinding finding{kind, account.group, std::move(metric)};
  finding.amount = static_cast<double>(account.count(finding.evidence));
  if (first.is_dated) finding.episodes.push_back({first.time, first.time});
  finding.record = first.record;
  finding.example = first.text;
  finding.blamed = first.blamed;
  finding.setting = first.blamed_setting;
  finding.risk = first.risk;
  finding.is_expected = first.is_chosen || first.is_expected;
  return finding;
}

// There is one for each group that lacks writes. Consumers downstream lose the same writes, and get none.
void add_loss_findings(const DataAccount& account, std::vector<RunFinding>& findings) {
  std::set<std::string> losers;
  for (const DataIncident& loss : account.losses) {
    if (loss.place != account.group || !losers.insert(account.loser(loss)).second) continue;
    RunFinding lost = incident_finding(Harm::lost_data, account, "data_lost", loss);
    lost.subject = account.loser(loss);
    lost.amount = static_cast<double>(account.lost_by(lost.subject));
    const auto known = std::ranges::find_if(findings, [&](const RunFinding& one) { return one.is_same_harm(lost); });
    if (known == findings.end())
      findings.push_back(std::move(lost));
    else
      known->amount += lost.amount;
  }
}

void add_damage_findings(const DataAccount& account, std::vector<RunFinding>& findings) {
  for (const Damage& damage : kDamages) {
    const DataAnomaly* first = nullptr;
    for (const DataAnomaly& one : account.anomalies)
      if (one.anomaly == damage.anomaly && (first == nullptr || one.time < first->time)) first = &one;
    if (first != nullptr)
      findings.push_back(incident_finding(damage.harm, account, std::string(damage.metric), *first));
  }
}

void add_data_findings(const DataAccount& account, std::vector<RunFinding>& findings) {
  const auto add = [&](Harm kind, const char* metric, const DataIncident& first) -> RunFinding& {
    return findings.emplace_back(incident_finding(kind, account, metric, first));
  };
  add_loss_findings(account, findings);
  if (account.broken_saga) add(Harm::wrong_data, "sagas_broken", *account.broken_saga);
  for (const DataAnomaly& one : account.anomalies) {
    if (one.anomaly == Anomaly::ignored) add(Harm::lost_data, "data_ignored", one);
    if (one.anomaly == Anomaly::not_isolated) add(Harm::wrong_data, "sagas_overwritten", one);
    if (one.anomaly == Anomaly::set_aside && account.set_aside > 0) add(Harm::backlog, "data_set_aside", one);
  }
  // A difference that only follows from a loss adds little to it.
  if (!account.differences.empty())
    add(Harm::wrong_data, "data_differing", account.differences.front()).is_minor = std::ranges::all_of(
        account.differences,
        [](const DataAnomaly& one) { return one.anomaly == Anomaly::lost || one.anomaly == Anomaly::ignored; });
  if (account.duplicated > 0) {
    RunFinding& repeated = add(Harm::repeated_data, "data_duplicated", account.repeated.value_or(DataIncident()));
    if (account.first_duplicate != RecordId{}) {
      repeated.episodes = {{account.duplicates_begin, account.duplicates_end, account.duplicated}};
      repeated.record = account.first_duplicate;
    }
    repeated.is_minor = account.role == "consumer";  // at-least-once delivery
  }
  constexpr std::int64_t kBacklogMin = 20;
  if (account.role == "consumer" && account.pending > std::max(kBacklogMin, account.acknowledged / 10))
    add(Harm::backlog, "data_pending", {}).is_ongoing = true;
}

bool is_in_ledger(const SummaryQuery& asked) {
  const Harm harm = asked.query.metric->harm;
  return (harm == Harm::lost_data || harm == Harm::repeated_data) &&
         data_metrics.concerns(*asked.query.system->find(asked.of)->kind);
}

std::vector<SummaryQuery> harm_queries(const SystemGraph& system, bool keeps_history) {
  std::vector<SummaryQuery> queries;
  for (const GroupSpec& group : system.groups())
    for (const MetricFamily* family : metric_families())
      for (const Metric& metric : family->metrics)
        if (metric.harm != Harm::none && family->concerns(*group.kind) &&
            !(family->is_of_callers && group.values.calls().empty()))
          queries.push_back(
              {group.name, {&metric, metric.form == MetricForm::histogram ? "max" : "", group.nodes, {}, &system}});
  std::set<std::string> with_lag;
  for (const SummaryQuery& asked : queries)
    if (asked.query.metric->harm == Harm::backlog && asked.query.metric->unit == MetricUnit::duration)
      with_lag.insert(asked.of);
  std::erase_if(queries, [&](const SummaryQuery& asked) {
    const Harm harm = asked.query.metric->harm;
    // A long queue shows better as late requests or as a lag.
    if (harm == Harm::backlog && asked.query.metric->unit == MetricUnit::count &&
        (system.find(asked.of)->kind->server || with_lag.contains(asked.of)))
      return true;
    return !keeps_history && (harm >= Harm::stale_reads || is_in_ledger(asked));
  });
  return queries;
}

std::vector<MetricQuery> undated_queries(const std::vector<SummaryQuery>& all) {
  std::vector<MetricQuery> queries;
  for (const SummaryQuery& asked : all)
    if ((!is_in_ledger(asked) || !asked.query.metric->counts.is_empty()) &&
        asked.query.metric->harm != Harm::mechanism && !asked.query.metric->is_final &&
        has_time_series(*asked.query.metric))
      queries.emplace_back(asked.query).window.is_sliding = true;
  return queries;
}

// A metric that agrees with the ledger shows the same over time.
void add_metric_finding(const MetricFinding& figure, const SummaryQuery& asked, std::vector<RunFinding>& findings) {
  const Metric& metric = *asked.query.metric;
  const double amount = figure.figure.value_or(0);
  if (amount <= metric.harmless || !std::isfinite(amount)) return;
  const auto known = std::ranges::find_if(
      findings, [&](const RunFinding& one) { return one.kind == metric.harm && one.subject == figure.of; });
  if (is_in_ledger(asked)) {
    if (known != findings.end() && known->amount == amount) known->series = figure.name;
    return;
  }
  const bool is_minor = metric.harm == Harm::mechanism ||
                        (known != findings.end() && metric.harm == Harm::stale_reads) ||
                        (metric.unit == MetricUnit::percent && amount < kNoticeableShare);
  findings.push_back({.kind = metric.harm,
                      .subject = figure.of,
                      .evidence = figure.name,
                      .amount = amount,
                      .series = has_time_series(metric) ? figure.name : "",
                      .is_minor = is_minor});
}

// A metric and an invariant can count the same cases. The metric has the plainer words, and the invariant the first
// case.
void merge_violations(std::vector<RunFinding>& findings) {
  for (RunFinding& violation : findings)
    for (RunFinding& damage : findings) {
      if (violation.kind != Harm::violation || violation.is_minor || damage.kind != Harm::wrong_data ||
          damage.resolution == Duration() || damage.amount != violation.amount || damage.episodes.empty())
        continue;
      const Duration delay = damage.episodes.front().begin - violation.episodes.front().begin;
      if (delay < Duration() || delay > damage.resolution) continue;
      violation.is_minor = true;
      damage.record = violation.record;
      damage.example = violation.example;
      damage.is_expected = violation.is_expected;
      if (damage.amount == 1) std::tie(damage.episodes, damage.resolution) = std::pair(violation.episodes, Duration());
    }
}

}  // namespace

std::vector<RunFinding> verdict_findings(const RunResult& result) {
  std::vector<RunFinding> findings;
  for (const DataAccount& account : result.data.accounts) add_data_findings(account, findings);
  for (const InvariantFinding& invariant : result.invariants) {
    if (invariant.breaches.empty() || invariant.is_of_ledger) continue;
    const InvariantFinding::Breach& first = invariant.breaches.front();
    const bool is_repetition = std::ranges::any_of(findings, [&](const RunFinding& one) {
      return one.record == first.record ||
             (one.kind == Harm::lost_data && one.subject == group_of_instance(first.node));
    });
    findings.push_back({.kind = Harm::violation,
                        .evidence = invariant.name,
                        .amount = static_cast<double>(invariant.breach_count),
                        .episodes = {{first.time, first.time}},
                        .record = first.record,
                        .example = first.text,
                        .is_minor = is_repetition,
                        .is_expected = invariant.breach_is_expected});
  }
  for (const DataAccount& account : result.data.accounts) add_damage_findings(account, findings);
  for (const ExpectationFinding& one : result.expectations)
    if (one.finding.verdict == Verdict::failed)
      findings.push_back(
          {.kind = Harm::missed_expectation, .evidence = one.claim, .amount = 1, .example = one.finding.figure});
  return findings;
}

FindingWatch::FindingWatch(const Scenario& scenario, bool keeps_history)
    : step_(Duration::seconds(1 + scenario.run_for / Duration::seconds(120))),
      system_(system_of(scenario.groups.empty() ? ParameterValues() : scenario.groups.front().values)),
      queries_(harm_queries(system_, keeps_history)),
      metric_episodes_(scenario.placements.size(), undated_queries(queries_), scenario.run_for),
      mechanisms_(scenario, system_, info_),
      occasions_(scenario.faults, system_, info_) {
  for (const GroupSpec& group : system_.groups())
    client_of_.insert(client_of_.end(), group.nodes.size(),
                      group.kind->has_operations ? &clients_.emplace_back() : nullptr);
  for (RequestWatch& client : clients_)
    client.on_harm = [this](RunFinding& harm, const Record& invoked, Instant time) {
      if (is_of_requests(harm.kind)) ++harm.profile[step_of(time).since_start() / Duration::seconds(1)];
      if (!harm.is_declined) mechanisms_.count_reasons(harm.kind, invoked, step_of(time));
    };
}

void FindingWatch::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (is_traffic(record.kind)) {
      mechanisms_.follow_traffic(record);
      continue;
    }
    mechanisms_.follow(record);
    if (record.kind == RecordKind::event || record.kind == RecordKind::state) continue;
    if (record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended) {
      for (RequestWatch& client : clients_) client.follow(record);
      occasions_.follow(record);
    } else if (index(record.node) < client_of_.size() && client_of_[index(record.node)] != nullptr) {
      client_of_[index(record.node)]->follow(record,
                                             record.kind == RecordKind::failed && mechanisms_.is_declined(record));
    }
  }
}

void FindingWatch::add_suspects(RunFinding& finding, const RunResult& result) const {
  constexpr double kSaturated = 0.9;
  occasions_.add_to(finding, result.end);
  if (result.load.utilisation >= kSaturated &&
      ((finding.total > 0 && path_of(finding, system_).contains(system_.find(result.load.busiest))) ||
       (finding.kind == Harm::backlog && finding.subject == result.load.busiest)))
    finding.saturated = result.load.busiest;
}

// A part begins with each episode that follows a new fault. Harm that keeps occurring without faults stays whole.
std::vector<RunFinding> FindingWatch::split(RunFinding whole) const {
  constexpr std::size_t kPartsMax = 4;
  const bool is_lag = whole.kind == Harm::backlog && whole.resolution > Duration();
  if ((whole.profile.empty() && !is_lag) || whole.is_declined ||
      (is_scattered(whole) && std::ranges::count(whole.episodes, std::string(), &Episode::occasion) > 2))
    return {whole};
  RunFinding blank = whole;
  blank.episodes.clear();
  blank.amount = 0;
  blank.longest = {};
  std::vector<RunFinding> parts{blank};
  std::set<std::string> known;
  for (const Episode& episode : whole.episodes) {
    Instant cut = Instant::max();
    for (const Strike& strike : strikes())
      if (std::ranges::count(episode.faults, strike.id) > 0 && known.insert(strike.id).second)
        cut = std::min(cut, step_of(strike.began.time));
    if (RunFinding& last = parts.back(); !last.episodes.empty()) {
      cut = std::max(cut, step_of(last.episodes.back().last) + step_);
      if (cut <= episode.begin - (is_lag ? whole.resolution : Duration())) {
        last.until = blank.from = cut;
        last.is_ongoing = false;
        parts.push_back(blank);
      }
    } else if (is_lag && cut <= episode.begin) {
      last.from = whole.from = std::max(whole.from, cut);
    }
    parts.back().add(episode);
  }
  if (parts.size() == 1 || parts.size() > kPartsMax) return {whole};
  for (RunFinding& part : parts) {
    part.occasion = part.episodes.front().occasion;
    if (is_lag) std::tie(part.amount, part.usual) = std::pair(part.longest.nanoseconds(), whole.usual);
    std::erase_if(part.profile,
                  [&](const auto& step) { return !part.covers(Instant::at(Duration::seconds(step.first))); });
  }
  std::ranges::stable_sort(parts, std::greater(), &RunFinding::amount);
  return parts;
}

void FindingWatch::mark_minor_requests(RunFinding& finding, std::span<const RunFinding> all) const {
  const auto total = static_cast<double>(finding.total);
  // A few requests usually suffer before the first leader is elected.
  const Instant started = strikes().empty() ? Instant::at(kEpisodeGap) : strikes()[0].began.time;
  finding.is_minor = is_of_start_up(finding) && 20 * finding.amount < total && finding.episodes.back().last < started;
  if (finding.kind != Harm::overdue_requests) return;
  double late = 0;
  for (const Episode& episode : finding.episodes) late += static_cast<double>(episode.late);
  const RunFinding failures{Harm::failed_requests,
                            finding.subject,
                            "success_rate",
                            0,
                            0,
                            0,
                            step_of(finding.episodes.front().begin),
                            finding.episodes.back().last + step_};
  finding.is_minor |= late <= requests_in_period(failures, all) || (100 * late < total && !has_stall(finding));
}

void FindingWatch::add_mechanism(RunFinding& finding, std::span<const RunFinding> all, Instant end) const {
  const GroupSpec* subject = system_.find(finding.subject);
  if (subject == nullptr) return;
  // Whatever else went wrong in the run need not have caused a few stray fallbacks.
  if (is_absorbed(finding) && finding.amount < kNoticeableShare) return;
  // A backlog without a date has the mechanism of the lag that lasts to the end.
  for (const RunFinding& lag : all)
    if (finding.kind == Harm::backlog && finding.episodes.empty() && finding.is_ongoing && lag.kind == finding.kind &&
        lag.subject == finding.subject && lag.is_ongoing && !lag.episodes.empty()) {
      RunFinding dated = lag;
      add_mechanism(dated, all, end);
      finding.mechanism = dated.mechanism;
      return;
    }
  const std::set<const GroupSpec*> path = path_of(finding, system_);
  const auto is_on_path = [&](const GroupSpec* group, const GroupSpec* target) {
    // Callers and their brokers repeat effects. Otherwise, what a shared server does for others is beside the point.
    if (finding.kind == Harm::repeated_data && target != nullptr && find_reach(*target, *subject) != nullptr)
      return true;
    return target == subject ||
           (path.contains(group) && (target == nullptr || group == subject || path.contains(target)));
  };
  MechanismWatch::Question question{finding, Instant::start(), end, Instant::max(), is_on_path};
  if (!strikes().empty()) question.calm = std::min(end, std::ranges::max(strikes(), {}, &Strike::end).end) + kAftermath;
  bool is_of_surge = false;
  if (const Episode* main = main_episode(finding)) {
    // A request is harmed while it waits. Other harms can show much later.
    const Duration lead = finding.total == 0                      ? kAftermath * 2
                          : finding.kind == Harm::failed_requests ? finding.longest
                                                                  : Duration();
    question.begin = std::max(question.begin, main->begin - finding.resolution - lead - kEpisodeGap / 5);
    question.onset = main->begin;
    if (finding.total == 0) question.bystanders = occasions_.bystanders(*main);
    for (const Strike& strike : strikes()) {
      if (std::ranges::count(main->faults, strike.id) == 0) continue;
      const auto verb = static_cast<NameId>(strike.began.a);
      if (verb == name_id("slow")) question.slowed = system_.group_of(strike.began.peer);
      is_of_surge = verb == name_id("overload") && main->faults.size() == 1;
    }
    if (!main->faults.empty()) question.begin = std::max(question.begin, strikes().front().began.time);
    if (main->amount > 0 || finding.resolution > Duration()) question.end = main->last;
    // Clues from separate incidents would read as one story.
    for (const Episode& one : finding.episodes)
      if (is_scattered(finding) && (main->faults.empty() || one.faults.empty() ||
                                    std::ranges::find_first_of(one.faults, main->faults) != one.faults.end()))
        question.end = one.last;
  } else if (finding.evidence == "queue_growth") {
    question.begin = end - end.since_start() / 8;  // the period that the metric covers at least
  } else if (!strikes().empty()) {
    question.begin = strikes().front().began.time;
  }
  finding.mechanism = mechanisms_.mechanism(question, end);
  if (finding.kind == Harm::backlog && finding.mechanism.empty() && subject->kind->consumer && is_of_surge)
    finding.mechanism = {fmt::format("during the surge, events came faster than {} processed them", subject->name)};
  for (const RunFinding& lag : all)
    if (finding.kind == Harm::stale_reads && lag.evidence == "projection_lag" && !lag.is_minor &&
        path.contains(system_.find(lag.subject)) && lag.part <= 1)
      finding.mechanism.push_back(harm_text(lag));
}

// Those during and just after which no finding has an episode.
void FindingWatch::add_survived_faults(std::vector<RunFinding>& findings, Instant end) const {
  std::set<std::string> survived, harmful;
  for (const Strike& strike : strikes()) {
    const auto overlaps = [&](const Episode& one) {
      return one.last >= strike.began.time && one.begin - strike.end <= kAftermath;
    };
    const bool has_harm = std::ranges::any_of(findings, [&](const RunFinding& one) {
      return (is_notable(one) || one.kind == Harm::failed_requests) &&
             (one.episodes.empty() || is_of_data(one.kind) || std::ranges::any_of(one.episodes, overlaps));
    });
    (has_harm || strike.end == strike.began.time ? harmful : survived).insert(strike.label);
  }
  for (const std::string& label : harmful) survived.erase(label);
  if (survived.empty() || survived.size() > 3 || clients_.empty()) return;
  RunFinding& survival = findings.emplace_back(
      RunFinding{.kind = Harm::mechanism, .occasion = fmt::to_string(fmt::join(survived, " or ")), .is_minor = true});
  for (const Strike& strike : strikes()) {
    if (survived.erase(strike.label) == 0) continue;
    const GroupSpec* hit = system_.group_of(strike.began.peer);
    const auto is_near = [&](const GroupSpec* group, const GroupSpec* target) {
      return group == hit || target == hit ||
             (hit != nullptr && target != nullptr && find_reach(*target, *hit) != nullptr) ||
             (target == nullptr && std::ranges::count(group->links, hit, &Link::to) > 0);
    };
    for (const std::string& clause :
         mechanisms_.mechanism({survival, strike.began.time, std::min(end, strike.end), Instant::max(), is_near}, end))
      if (std::ranges::count(survival.mechanism, clause) == 0) survival.mechanism.push_back(clause);
  }
}

std::vector<RunFinding> FindingWatch::finish(const RunResult& result, const std::vector<MetricFinding>& figures) {
  std::vector<RunFinding> findings = verdict_findings(result);
  for (const GroupSpec& group : system_.groups())
    if (group.kind->has_operations)
      std::ranges::move(client_of_[index(group.nodes.front())]->finish(group.name, result.end, *info_.names),
                        std::back_inserter(findings));
  for (std::size_t i = 0; i < figures.size(); ++i) add_metric_finding(figures[i], queries_[i], findings);
  const Instant started =
      std::min(Instant::at(Duration::seconds(10)), strikes().empty() ? result.end : strikes()[0].began.time);
  for (RunFinding& finding : findings) metric_episodes_.date(finding, started);
  std::erase_if(findings, [](const RunFinding& one) { return one.resolution > Duration() && one.amount == 0; });
  merge_violations(findings);
  // A consumer is also owed what still waits at an earlier one.
  for (RunFinding& later : findings)
    for (const RunFinding& earlier : findings)
      later.is_minor |= later.evidence == "data_pending" && earlier.evidence == later.evidence && &earlier != &later &&
                        !earlier.is_minor && earlier.amount >= 0.9 * later.amount &&
                        path_of(later, system_).contains(system_.find(earlier.subject));
  for (const auto& [group, rate] : result.load.growing) {
    RunFinding growth{
        .kind = Harm::backlog, .subject = group, .evidence = "queue_growth", .amount = rate, .is_ongoing = true};
    growth.is_minor = std::ranges::any_of(findings, [&](const RunFinding& one) {
      return one.kind == Harm::backlog && one.subject == growth.subject && one.is_ongoing;
    });
    findings.push_back(growth);
  }
  for (RunFinding& whole : std::exchange(findings, {})) {
    if (whole.kind < Harm::missed_expectation) add_suspects(whole, result);
    std::ranges::move(split(whole), std::back_inserter(findings));
  }
  for (std::size_t i = 0; i < findings.size(); ++i) {
    if (RunFinding& one = findings[i]; one.total > 0 && !one.profile.empty())
      mark_minor_requests(one, findings);
    else if (one.kind == Harm::failed_requests && one.total == 0 && !one.episodes.empty())  // job runs
      one.is_minor |= one.episodes.back().last < std::min(started, Instant::at(kAftermath));
    if (i == 0 || findings[i].episodes.empty() || !findings[i].is_same_harm(findings[i - 1])) continue;
    findings[i - 1].part = std::max(1, findings[i - 1].part);
    findings[i].part = findings[i - 1].part + 1;
  }
  for (RunFinding& finding : findings) occasions_.add_later(finding);
  for (RunFinding& finding : findings)
    if (is_notable(finding) || is_absorbed(finding)) add_mechanism(finding, findings, result.end);
  // A violation has no path of its own. It shares the mechanism of the damage that begins with it.
  for (RunFinding& violation : findings)
    for (const RunFinding& damage : findings)
      if (violation.kind == Harm::violation && is_of_data(damage.kind) && !damage.episodes.empty() &&
          damage.episodes.front().begin == violation.episodes.front().begin)
        violation.mechanism = damage.mechanism;
  add_survived_faults(findings, result.end);
  std::ranges::stable_sort(findings, {}, [&](const RunFinding& one) {
    // What the faults did comes before what happens anyway.
    const bool is_routine =
        !strikes().empty() && ((one.is_declined && one.episodes[0].faults.empty()) || is_of_start_up(one));
    return std::tuple(one.is_minor, is_routine ? Harm::high_latency : one.kind,
                      is_of_requests(one.kind) || one.kind == Harm::stale_reads ? -one.amount : 0);
  });
  return findings;
}

}  // namespace orrery
