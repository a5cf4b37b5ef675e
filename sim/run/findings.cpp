#include "run/findings.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "run/fault_names.h"
#include "run/findings_text.h"
#include "scenario/expectations/read_sentence.h"

namespace orrery {

namespace {

constexpr Duration kAftermath = Duration::seconds(3);  // in which a fault that is over can still begin a harm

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

void add_data_findings(const DataAccount& account, std::vector<RunFinding>& findings) {
  const auto add = [&](Harm kind, const char* metric, const DataIncident& first) -> RunFinding& {
    return findings.emplace_back(incident_finding(kind, account, metric, first));
  };
  // Consumers downstream lose the same writes.
  if (const auto own = std::ranges::find(account.losses, account.group, &DataIncident::place);
      own != account.losses.end())
    add(Harm::lost_data, "data_lost", *own);
  for (const DataAnomaly& one : account.anomalies) {
    if (one.anomaly == Anomaly::ignored) add(Harm::lost_data, "data_ignored", one);
    if (one.anomaly == Anomaly::not_isolated) add(Harm::wrong_data, "sagas_overwritten", one);
    if (one.anomaly == Anomaly::set_aside && account.set_aside > 0) add(Harm::backlog, "data_set_aside", one);
  }
  if (account.broken_saga) add(Harm::wrong_data, "sagas_broken", *account.broken_saga);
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
  std::erase_if(queries, [&](const SummaryQuery& asked) {
    const Harm harm = asked.query.metric->harm;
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
void add_metric_finding(const MetricFinding& figure, const SummaryQuery& asked, std::span<const SummaryQuery> all,
                        std::vector<RunFinding>& findings) {
  const Metric& metric = *asked.query.metric;
  const double amount = figure.figure.value_or(0);
  // A consumer's queue includes what its source has not yet received. Its lag tells the same without those.
  if (metric.name == "max_queue_length" && std::ranges::any_of(all, [&](const SummaryQuery& other) {
        return other.of == asked.of && other.query.metric->name == "lag_time";
      }))
    return;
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

void add_dependencies(const GroupSpec& group, std::set<const GroupSpec*>& groups) {
  if (!groups.insert(&group).second) return;
  for (const Link& link : group.links) add_dependencies(*link.to, groups);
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
  for (const ExpectationFinding& one : result.expectations)
    if (one.finding.verdict == Verdict::failed)
      findings.push_back(
          {.kind = Harm::missed_expectation, .evidence = one.claim, .amount = 1, .example = one.finding.figure});
  return findings;
}

FindingWatch::FindingWatch(const Scenario& scenario, bool keeps_history)
    : faults_(scenario.faults),
      step_(Duration::seconds(1 + scenario.run_for / Duration::seconds(120))),
      system_(system_of(scenario.groups.empty() ? ParameterValues() : scenario.groups.front().values)),
      queries_(harm_queries(system_, keeps_history)),
      metric_episodes_(scenario.placements.size(), undated_queries(queries_), scenario.run_for),
      mechanisms_(scenario, system_, info_) {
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
    if (record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended)
      follow_fault(record);
    else if (index(record.node) < client_of_.size() && client_of_[index(record.node)] != nullptr)
      client_of_[index(record.node)]->follow(record,
                                             record.kind == RecordKind::failed && mechanisms_.is_declined(record));
  }
}

void FindingWatch::follow_fault(const Record& record) {
  for (RequestWatch& client : clients_) client.follow(record);
  const FaultVerb* verb = find_fault_verb(info_.names->text(static_cast<NameId>(record.a)));
  if (verb == nullptr || record.peer == kNoNode) return;
  if (record.kind == RecordKind::fault_began)
    return strikes_.push_back({record, verb->lasting || verb->takes != nullptr ? Instant::max() : record.time});
  const auto ended = std::find_if(strikes_.rbegin(), strikes_.rend(), [&](const Strike& one) {
    return one.began.name == record.name && one.end == Instant::max();
  });
  if (ended != strikes_.rend()) ended->end = record.time;
}

std::string FindingWatch::label_of(const Record& began) const {
  const FaultVerb& verb = *find_fault_verb(info_.names->text(static_cast<NameId>(began.a)));
  constexpr std::size_t kTargetMax = 46;  // characters
  const auto fault = std::ranges::find(info_.faults, info_.names->text(began.name), &RunInfo::FaultInfo::id);
  if (const auto given = std::ranges::find(faults_, info_.names->text(began.name), &Fault::id);
      given != faults_.end() && given->set.size() == 1)
    return fmt::format("the change of {} to {}", given->set[0].path, given->set[0].text);
  std::string written = fault != info_.faults.end() ? fault->link + fault->target : "";
  if (written.size() > kTargetMax) written.clear();
  if (written.starts_with(fmt::format("{} ", began.b)) && verb.target != FaultTarget::link) written += " nodes";
  if (verb.told.empty() || (verb.target == FaultTarget::link && written.empty())) return "the " + noun_of(verb);
  const GroupSpec& group = *system_.group_of(began.peer);
  std::string whom = group.nodes.size() == 1 ? group.name : info_.nodes[index(began.peer)].name;
  if (began.b > 1 || verb.target == FaultTarget::link)
    whom = written.empty() ? fmt::format("{} nodes", began.b) : written;
  return fmt::format("the {} {}", verb.told.text(), whom);
}

// Requests depend on the groups that their client reaches, and on the load of others. Data can depend on any group.
void FindingWatch::add_occasions(RunFinding& finding, const RunResult& result) const {
  constexpr double kSaturated = 0.9;
  std::set<const GroupSpec*> groups;
  if (finding.total > 0) add_dependencies(*system_.find(finding.subject), groups);
  const auto describe = [&](Episode& episode, Duration delay, Duration age_max = Duration::max()) {
    std::vector<std::string> labels;
    for (const auto& [began, end] : strikes_) {
      const GroupSpec* hit = system_.group_of(began.peer);
      const bool is_near = groups.empty() || began.b > 1 || groups.contains(hit) || hit->kind->has_operations;
      if (!is_near || episode.begin - began.time > age_max || began.time + finding.resolution / 2 > episode.begin ||
          episode.begin - end > delay)
        continue;
      const std::string id(info_.names->text(began.name)), label = label_of(began);
      if (std::ranges::count(episode.faults, id) == 0) episode.faults.push_back(id);
      if (std::ranges::count(labels, label) == 0) labels.push_back(label);
    }
    episode.occasion = labels.size() > 2 ? "several faults" : fmt::to_string(fmt::join(labels, " and "));
  };
  for (Episode& episode : finding.episodes) {
    if (episode.amount >= 10)  // a sudden wave points to the latest fault
      describe(episode, Duration(),
               kEpisodeGap + (finding.kind == Harm::failed_requests ? finding.longest : Duration()));
    for (const Duration delay : {Duration(), kAftermath + finding.longest})
      if (episode.faults.empty()) describe(episode, delay);
    if (episode.faults.empty() && groups.empty()) describe(episode, Duration::max());
  }
  Episode whole{result.end, result.end};
  if (finding.episodes.empty()) describe(whole, Duration::max());
  finding.occasion = (finding.episodes.empty() ? &whole : finding.largest_episode())->occasion;
  if (result.load.utilisation >= kSaturated &&
      (groups.contains(system_.find(result.load.busiest)) ||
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
    for (const Strike& strike : strikes_)
      if (const std::string id(info_.names->text(strike.began.name));
          std::ranges::count(episode.faults, id) > 0 && known.insert(id).second)
        cut = std::min(cut, step_of(strike.began.time));
    if (RunFinding& last = parts.back(); !last.episodes.empty()) {
      cut = std::max(cut, step_of(last.episodes.back().last) + step_);
      if (cut <= episode.begin - whole.resolution) {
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
  const Instant started = strikes_.empty() ? Instant::at(kEpisodeGap) : strikes_[0].began.time;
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
  std::set<const GroupSpec*> path;
  add_dependencies(*subject, path);
  for (const GroupSpec* group : finding.total == 0 ? std::set(path) : std::set<const GroupSpec*>())
    for (const GroupSpec* publisher : system_.publishers_to(*group))
      if (!publisher->kind->has_operations) add_dependencies(*publisher, path);
  for (const GroupSpec& caller : system_.groups())
    if (finding.kind == Harm::repeated_data && caller.kind->consumer && find_reach(caller, *subject) != nullptr)
      add_dependencies(caller, path);
  const auto is_on_path = [&](const GroupSpec* group, const GroupSpec* target) {
    // Callers and their brokers repeat effects. Otherwise, what a shared server does for others is beside the point.
    if (finding.kind == Harm::repeated_data && target != nullptr && find_reach(*target, *subject) != nullptr)
      return true;
    return target == subject ||
           (path.contains(group) && (target == nullptr || group == subject || path.contains(target)));
  };
  MechanismWatch::Question question{finding, Instant::start(), end, Instant::max(), is_on_path};
  if (!strikes_.empty()) question.calm = std::min(end, std::ranges::max(strikes_, {}, &Strike::end).end) + kAftermath;
  if (const Episode* main = is_scattered(finding) ? &finding.episodes.front() : finding.largest_episode()) {
    // A request is harmed while it waits. Other harms can show much later.
    const Duration lead = finding.total == 0                      ? kAftermath * 2
                          : finding.kind == Harm::failed_requests ? finding.longest
                                                                  : Duration();
    question.begin = std::max(question.begin, main->begin - finding.resolution - lead - kEpisodeGap / 5);
    question.onset = main->begin;
    if (!main->faults.empty()) question.begin = std::max(question.begin, strikes_.front().began.time);
    if (main->amount > 0 || finding.resolution > Duration()) question.end = main->last;
    if (is_scattered(finding)) question.end = finding.episodes.back().last;
  } else if (!strikes_.empty()) {
    question.begin = strikes_.front().began.time;
  }
  finding.mechanism = mechanisms_.mechanism(question, end);
  for (const RunFinding& lag : all)
    if (finding.kind == Harm::stale_reads && lag.evidence == "projection_lag" && !lag.is_minor &&
        path.contains(system_.find(lag.subject)) && lag.part <= 1)
      finding.mechanism.push_back(harm_text(lag));
}

// Those during and just after which no finding has an episode.
void FindingWatch::add_survived_faults(std::vector<RunFinding>& findings, Instant end) const {
  std::set<std::string> survived, harmful;
  for (const Strike& strike : strikes_) {
    const auto overlaps = [&](const Episode& one) {
      return one.last >= strike.began.time && one.begin - strike.end <= kAftermath;
    };
    const bool has_harm = std::ranges::any_of(findings, [&](const RunFinding& one) {
      return (is_notable(one) || one.kind == Harm::failed_requests) &&
             (one.episodes.empty() || is_of_data(one.kind) || std::ranges::any_of(one.episodes, overlaps));
    });
    (has_harm || strike.end == strike.began.time ? harmful : survived).insert(label_of(strike.began));
  }
  for (const std::string& label : harmful) survived.erase(label);
  if (survived.empty() || survived.size() > 3 || clients_.empty()) return;
  RunFinding& survival = findings.emplace_back(
      RunFinding{.kind = Harm::mechanism, .occasion = fmt::to_string(fmt::join(survived, " or ")), .is_minor = true});
  for (const Strike& strike : strikes_) {
    if (survived.erase(label_of(strike.began)) == 0) continue;
    const GroupSpec* hit = system_.group_of(strike.began.peer);
    const auto is_near = [&](const GroupSpec* group, const GroupSpec* target) {
      return group == hit || target == hit ||
             (target == nullptr && std::ranges::count(group->links, hit, &Link::to) > 0);
    };
    for (const std::string& clause :
         mechanisms_.mechanism({survival, strike.began.time, std::min(end, strike.end), Instant::max(), is_near}, end))
      if (std::ranges::count(survival.mechanism, clause) == 0) survival.mechanism.push_back(clause);
  }
}

// An episode that outlasts its first fault also names the later one with which it ends.
void FindingWatch::add_later_occasion(Episode& episode) const {
  const Strike* later = nullptr;
  for (const Strike& strike : strikes_) {
    const Duration outlasting = episode.last - strike.end;
    if (std::ranges::count(episode.faults, info_.names->text(strike.began.name)) > 0) {
      if (outlasting < kEpisodeGap * 2) return;
    } else if (strike.began.time > episode.begin && strike.began.time < episode.last && outlasting < kEpisodeGap &&
               strike.end - episode.last < kAftermath) {
      later = &strike;
    }
  }
  if (later != nullptr && episode.faults.size() == 1) episode.occasion += " and then " + label_of(later->began);
}

std::vector<RunFinding> FindingWatch::finish(const RunResult& result, const std::vector<MetricFinding>& figures) {
  std::vector<RunFinding> findings = verdict_findings(result);
  for (const GroupSpec& group : system_.groups())
    if (group.kind->has_operations)
      std::ranges::move(client_of_[index(group.nodes.front())]->finish(group.name, result.end, *info_.names),
                        std::back_inserter(findings));
  for (std::size_t i = 0; i < figures.size(); ++i) add_metric_finding(figures[i], queries_[i], queries_, findings);
  // A long queue usually shows as late requests or a lag. It leads only where nothing else tells of it.
  for (RunFinding& queue : findings)
    if (queue.evidence == "max_queue_length")
      queue.is_minor =
          system_.find(queue.subject)->kind->server || std::ranges::any_of(findings, [&](const RunFinding& other) {
            return &other != &queue && other.kind == Harm::backlog && other.subject == queue.subject;
          });
  const Instant started =
      std::min(Instant::at(Duration::seconds(10)), strikes_.empty() ? result.end : strikes_[0].began.time);
  for (RunFinding& finding : findings) metric_episodes_.date(finding, started);
  std::erase_if(findings, [](const RunFinding& one) { return one.resolution > Duration() && one.amount == 0; });
  for (RunFinding& jobs : findings)
    if (jobs.kind == Harm::failed_requests && jobs.total == 0 && !jobs.episodes.empty())
      jobs.is_minor |= jobs.episodes.back().last < std::min(started, Instant::at(kAftermath));
  for (const auto& [group, rate] : result.load.growing)
    findings.push_back(
        {.kind = Harm::backlog, .subject = group, .evidence = "queue_growth", .amount = rate, .is_ongoing = true});
  for (RunFinding& whole : std::exchange(findings, {})) {
    if (whole.kind < Harm::missed_expectation) add_occasions(whole, result);
    std::ranges::move(split(whole), std::back_inserter(findings));
  }
  for (std::size_t i = 0; i < findings.size(); ++i) {
    if (!findings[i].profile.empty()) mark_minor_requests(findings[i], findings);
    if (i == 0 || findings[i].episodes.empty() || !findings[i].is_same_harm(findings[i - 1])) continue;
    findings[i - 1].part = std::max(1, findings[i - 1].part);
    findings[i].part = findings[i - 1].part + 1;
  }
  for (RunFinding& finding : findings)
    if (is_notable(finding) || is_absorbed(finding)) add_mechanism(finding, findings, result.end);
  for (RunFinding& finding : findings)
    if (finding.total > 0 && finding.episodes.size() == 1) add_later_occasion(finding.episodes.front());
  add_survived_faults(findings, result.end);
  std::ranges::stable_sort(findings, {}, [&](const RunFinding& one) {
    // What the faults did comes before what happens anyway.
    const bool is_routine =
        !strikes_.empty() && ((one.is_declined && one.episodes[0].faults.empty()) || is_of_start_up(one));
    return std::tuple(one.is_minor, is_routine ? Harm::high_latency : one.kind,
                      is_of_requests(one.kind) || one.kind == Harm::stale_reads ? -one.amount : 0);
  });
  return findings;
}

}  // namespace orrery
