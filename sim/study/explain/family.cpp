#include "study/explain/family.h"

#include <algorithm>

#include "run/findings/text.h"

namespace orrery::explain {

namespace {

// A remedy meets the harm at this many further seeds. A rare harm is sought at more of them.
constexpr std::int64_t kSeedsNeeded = 2;
constexpr std::uint64_t kSeedsMax = 8;

// The harm of all groups, in the sort of the finding. Errors that no fault accounts for are not the fault's harm.
double total_harm(const Inquiry& inquiry, const RunOutcome& outcome, const RunOutcome& untreated) {
  const Cost cost = rank_of(inquiry.finding);
  const auto by_chance = [&](const RunOutcome& one) {
    double sum = 0;
    for (const CostPart& part : one.parts)
      if (part.cost == cost && part.may_be_chance) sum += part.amount;
    return sum;
  };
  const bool has_fault = std::ranges::any_of(inquiry.lines, [](const Line& line) { return !line.faults.empty(); });
  const double background = has_fault && by_chance(untreated) < untreated[cost] ? by_chance(untreated) : 0;
  return burden(cost, outcome) - std::min(background, by_chance(outcome));
}

// A message that is saved from loss may be delivered twice. That belongs to the price, and does not bring the loss
// back.
double redeliveries(const RunOutcome& outcome, const SystemGraph& system) {
  double sum = 0;
  for (const CostPart& part : outcome.parts)
    if (const GroupSpec* group = system.find(part.group);
        part.key == "data_duplicated" && group != nullptr && group->kind->consumer)
      sum += part.amount;
  return sum;
}

double harm_of(const Inquiry& inquiry, std::size_t position, const Effect& untreated, const Effect& effect,
               const SystemGraph& system) {
  const Effect::Part& part = effect.findings.at(position);
  const bool has_total = !part.is_beyond_outcome && (counts_requests(part.cost) || part.cost <= Cost::job_runs);
  if (!has_total) return part.amount;
  // A latency that falls by half can leave as many requests above the threshold.
  const double weight = inquiry.finding.kind == Harm::high_latency ? effect.outcome.longest_wait.seconds() : 1;
  return weight * total_harm(inquiry, credited(untreated, effect), untreated.outcome) -
         (inquiry.finding.kind == Harm::lost_data ? redeliveries(effect.outcome, system) : 0);
}

std::string new_set_aside_text(const RunResult& before, const RunResult& after) {
  for (const RunFinding& found : after.findings) {
    if (found.evidence != "data_set_aside") continue;
    const RunFinding whole = whole_harm(found, after.findings);
    if (trend_of({whole_harm(found, before.findings).amount}, {whole.amount}) == Trend::worse) return harm_text(whole);
  }
  return {};
}

// The last of the harm's causes that strikes nodes once; nullptr if there is none.
const Fault* fault_to_aim(const Inquiry& inquiry, const Scenario& scenario) {
  const Fault* last = nullptr;
  for (const Fault& fault : scenario.faults) {
    const auto names_it = [&](const Line& line) { return std::ranges::count(line.faults, fault.id) > 0; };
    if (std::ranges::any_of(inquiry.lines, names_it) && fault.verb->impact == FaultImpact::stops &&
        !fault.verb->needs_supervisor && fault.schedule.kind != FaultSchedule::Kind::every)
      last = &fault;
  }
  return last;
}

}  // namespace

Family::Family(const std::vector<Inquiry>& inquiries, Reruns& reruns)
    : inquiries_(inquiries),
      reruns_(reruns),
      script_(trials::script_of(reruns.scenario(), reruns.seed())),
      recovery_(trials::recovery_of(reruns.result()->findings,
                                    trials::setup_of({}, reruns.scenario(), reruns.scenario(), reruns.seed()).timing)) {
}

std::vector<Family::Member> Family::harder_members() const {
  const bool has_load = !trials::load_text(reruns_.scenario(), 1).empty();
  std::vector<Member> members;
  if (!script_.periods.empty()) members.push_back({Meeting::Kind::longer, {.length = kLongerFault}});
  if (has_load && script_.periods.empty()) members.push_back({Meeting::Kind::loaded, {.load = kHigherLoad}});
  if (has_load && !script_.periods.empty())
    members.push_back({Meeting::Kind::heavier, {.length = kLongerFault, .load = kHigherLoad}});
  if (script_.can_overlap) members.push_back({Meeting::Kind::overlapping, {.length = kLongerFault, .overlaps = true}});
  if (script_.has_slowdown) members.push_back({Meeting::Kind::stronger, {.strength = kLongerFault}});
  return members;
}

// Each strikes up to a tenth later, and so at another phase of every timer. The second begins only after the user's
// first fault would have ended, which exposes a remedy that merely waits for that.
Family::Member Family::chance_member(std::uint64_t number) const {
  const Duration phase = script_.begin * static_cast<std::int64_t>(number * 37 % 100) / 1000;
  const Duration first_end = script_.begin + (script_.periods.empty() ? Duration() : script_.periods.front());
  return {Meeting::Kind::chance, {.seed_offset = number, .shift = phase + (number == 2 ? first_end : Duration())}};
}

// The findings of a relative have other periods than the user's, so each harm is taken whole.
Effect Family::whole_effect(const Trial& trial) const {
  const RunResult& result = trial.known_result();
  Effect effect = effect_of(trial.outcome, result);
  for (const Inquiry& inquiry : inquiries_) {
    const RunFinding& finding = inquiry.finding;
    const bool is_check = finding.kind == Harm::missed_expectation || finding.kind == Harm::violation;
    effect.findings.push_back({rank_of(finding),
                               is_check ? amount_in(inquiry, &result) : whole_harm(finding, result.findings).amount,
                               finding.counts_requests(), finding.is_minor || !cost_of(finding)});
  }
  return effect;
}

Meeting Family::meeting_of(const Member& member, const Trial& first, const Trial& before, const Trial& after,
                           std::size_t lead) const {
  Meeting meeting{member.kind, trials::relative_text(member.relative, reruns_.scenario(), reruns_.seed()),
                  whole_effect(first), whole_effect(before), whole_effect(after)};
  const Inquiry& inquiry = inquiries_.at(lead);
  meeting.harm_first = harm_of(inquiry, lead, meeting.first, meeting.first, reruns_.system());
  meeting.harm_before = harm_of(inquiry, lead, meeting.before, meeting.before, reruns_.system());
  meeting.harm_after = harm_of(inquiry, lead, meeting.before, meeting.after, reruns_.system());
  meeting.decision = decision_between(meeting.before, meeting.after);
  meeting.recovers = after.recovers();
  meeting.untreated = before.last.overrides;
  meeting.treated = after.last.overrides;
  meeting.seed = reruns_.seed() + member.relative.seed_offset;
  meeting.set_aside = new_set_aside_text(before.known_result(), after.known_result());
  return meeting;
}

// The user's own fault keeps the whole run, in which a remedy can show a late harm of its own.
std::optional<Duration> Family::recovery_for(const Member& member, std::size_t lead) const {
  const bool may_shorten = member.kind != Meeting::Kind::scripted && trials::can_end(inquiries_.at(lead).finding);
  return may_shorten ? recovery_ : std::nullopt;
}

// The remedy's trial sets the length of both runs. The design goes on alone only while that could change the
// comparison.
void Family::meet(const Overrides& design, std::size_t lead, const std::vector<Member>& members,
                  std::vector<Meeting>& meetings) {
  std::vector<Trial> pairs;
  for (const Member& member : members) {
    pairs.push_back({.relative = member.relative, .is_prolonged = false, .recovery = recovery_for(member, lead)});
    pairs.push_back({.design = design, .relative = member.relative, .recovery = recovery_for(member, lead)});
  }
  carry_out(pairs, reruns_);
  for (std::size_t i = 0; i < members.size(); ++i) {
    const Trial& first = pairs[2 * i];
    Trial& after = pairs[2 * i + 1];
    if (!first.result || !after.result) continue;
    Trial before{.relative = first.relative, .timing = after.timing, .is_prolonged = false};
    carry_out({&before, 1}, reruns_);
    if (before.result && meeting_of(members[i], first, before, after, lead).left() > kReduced) {
      before.is_prolonged = true;
      carry_out({&before, 1}, reruns_);
      after.timing = before.timing;
      after.is_prolonged = false;
      carry_out({&after, 1}, reruns_);
    }
    if (before.result && after.result) meetings.push_back(meeting_of(members[i], first, before, after, lead));
  }
}

std::vector<Meeting> Family::meet_first(const Overrides& design, std::size_t lead) {
  std::vector<Member> members{{Meeting::Kind::scripted, {}}};
  if (const std::vector<Member> harder = harder_members(); !harder.empty()) members.push_back(harder.front());
  std::vector<Meeting> meetings;
  meet(design, lead, members, meetings);
  if (!meetings.empty() && meetings.front().kind != Meeting::Kind::scripted) meetings.clear();
  return meetings;
}

void Family::meet_rest(const Overrides& design, std::size_t lead, std::vector<Meeting>& meetings) {
  ORRERY_CHECK(!meetings.empty(), "the meetings of meet_first");
  meet_by_chance(design, lead, meetings);
  std::vector<Member> members = harder_members();
  if (!members.empty()) members.erase(members.begin());
  if (script_.stops_nodes) members.push_back({Meeting::Kind::slowdown, {.is_slowdown = true}});
  meet(design, lead, members, meetings);
  const Cost cost = rank_of(inquiries_.at(lead).finding);
  if (cost == Cost::damaged && standing_of(meetings, cost).holding == Holding::cures)
    meet_aimed(design, lead, meetings);
}

// At the first seeds, a remedy must do no harm even where there is none to remove.
void Family::meet_by_chance(const Overrides& design, std::size_t lead, std::vector<Meeting>& meetings) {
  std::vector<Member> members{chance_member(1), chance_member(2)};
  // A remedy can add instances, of which the user's fault may happen to hit one that does not matter.
  for (const int offset : trials::instance_offsets(reruns_.load({design}).value(), reruns_.scenario()))
    members.push_back({Meeting::Kind::chance, {.instance_offset = offset}});
  meet(design, lead, members, meetings);
  const Inquiry& inquiry = inquiries_.at(lead);
  const auto is_test = [&](const Meeting& one) {
    return one.seed != reruns_.seed() && has_harm(one, meetings, rank_of(inquiry.finding));
  };
  for (std::uint64_t number = 3; number <= kSeedsMax && std::ranges::count_if(meetings, is_test) < kSeedsNeeded;
       ++number) {
    const Member member = chance_member(number);
    Trial untreated{.relative = member.relative, .is_prolonged = false, .recovery = recovery_for(member, lead)};
    carry_out({&untreated, 1}, reruns_);
    if (untreated.result && whole_effect(untreated).findings.at(lead).amount > 0)
      meet(design, lead, {member}, meetings);
  }
}

// A remedy has its own dangerous moments, so they are compared with the damage of the user's run.
void Family::meet_aimed(const Overrides& design, std::size_t lead, std::vector<Meeting>& meetings) {
  const auto changed = reruns_.load({design});
  const Fault* fault = changed ? fault_to_aim(inquiries_.at(lead), *changed) : nullptr;
  if (fault == nullptr) return;
  const auto& hit = std::get<Selector>(fault->target);
  const Duration strike = earliest({fault->id, false, {}}, changed->faults).since_start();
  trials::Moments moments =
      reruns_.moments(followed_by(design, {{"faults." + fault->id + ".enabled", "false"}}), strike);
  std::vector<Trial> all{{.is_prolonged = false}};
  for (const trials::Moment& moment :
       moments[hit.instance.empty() ? hit.group : std::string(group_of_instance(hit.instance))])
    all.push_back({.design = design, .relative = {.aimed_fault = fault->id, .moment = moment}, .is_prolonged = false});
  carry_out(all, reruns_);
  for (const Trial& aimed : std::span(all).subspan(1))
    if (all.front().result && aimed.result)
      meetings.push_back(meeting_of({Meeting::Kind::aimed, aimed.relative}, all.front(), all.front(), aimed, lead));
}

}  // namespace orrery::explain
