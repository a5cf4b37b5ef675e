// The cards of read models and relays, of the store that they follow, and of the clients that read stale data.
#include <algorithm>

#include <fmt/format.h>

#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/cqrs/projection_model.h"
#include "view/patterns/event_cards.h"

namespace orrery::scene::events {

namespace {

using picture::diagrams::ProjectionModel;

struct ProjectionCards {
  using Counts = ProjectionModel::NodeCounts;
  using Follower = ProjectionModel::Follower;
  using Progress = ProjectionModel::Progress;

  const CardWriter& out;
  const ProjectionModel& model;
  const GroupSpec& group = model.group();
  const RecordId now = out.now;
  const bool has_one_key =
      model.keys(now) == 1 || (model.keys(now) == 0 && out.content.is_sparse);  // so that a version identifies a change

  std::string source_name() const { return model.sources().size() == 1 ? model.sources()[0]->name : "its sources"; }

  bool awaits_disk() const { return out.is_disk_stalled(*group.linked(LinkType::reads)); }

  // It is behind by more than a quarter of the recent writes.
  bool lags(const Follower& one) const {
    const std::int64_t behind = model.behind(one, now);
    return !awaits_disk() && 4 * behind > model.changes(now) - model.changes(out.earlier) &&
           (has_one_key || behind > kCellsMax);
  }

  // The incident, if the follower has applied nothing since.
  const Record* stopped_by(Name incident, const Follower& one) const {
    const Record* record = model.recorded().find_latest(incident, one.nodes, now);
    if (record == nullptr || one.progress.at(record->id).applied != one.progress.at(now).applied) return nullptr;
    return record;
  }

  const Record* poison_of(const Follower& one) const {
    const Record* failure = stopped_by(consuming::kWorkFailed, one);
    if (failure == nullptr) return nullptr;
    const std::string& action = group.values.word("projection.on_failure");
    return action == "block" || action == "crash" ? failure : nullptr;
  }

  std::string version_text(std::int64_t change) const {
    return has_one_key ? fmt::format("v{}", model.version_of(change)) : "";
  }

  // Without the changes that a crash of the store has erased.
  Part changes_around(std::int64_t middle, const Follower& one, Text label) const {
    using enum Item::Style;
    constexpr Item::Style kStyles[] = {hollow, solid, lost};  // by Fate
    constexpr std::int64_t kSearched = 100;
    Part part{Part::Type::log, std::move(label)};
    const auto extend = [&](std::int64_t from, std::int64_t step, std::int64_t cells) {
      const std::int64_t first = std::max<std::int64_t>(0, from - kSearched),
                         end = std::min(model.changes(now), from + kSearched);
      for (std::int64_t change = from; change >= first && change < end && std::ssize(part.items) < cells;
           change += step)
        if (const auto fate = one.fates[static_cast<std::size_t>(change)].at(now);
            fate != ProjectionModel::Fate::erased)
          part.items.insert(step > 0 ? part.items.end() : part.items.begin(),
                            {.text = version_text(change), .style = kStyles[static_cast<std::size_t>(fate)]});
    };
    extend(middle, 1, kCellsMax / 2);
    extend(middle - 1, -1, kCellsMax);
    return part;
  }

  // Of a batch that takes long enough to watch.
  Part batch_progress(NodeId node) const {
    for (const auto& [number, timer] : out.frame.state.timers) {
      const Duration whole = timer.due - timer.set_at, left = std::max(Duration(), timer.due - out.frame.time);
      if (timer.node == node && timer.name == name_id("projecting") && whole * 50 > out.run.scenario.run_for)
        return {Part::Type::gauge,
                {"applies the next in " + phrase::duration(left), Ink::slow},
                1 - left.seconds() / whole.seconds()};
    }
    return {};
  }

  void name_links() const {
    const GroupSpec& source = *group.linked(LinkType::reads);
    const Follower& first = model.followers().front();
    if (has_one_key || first.progress.at(now).applied > first.progress.at(out.earlier).applied)
      out.name_link(source, group, "changes");
    if (!has_one_key || !is_view(*group.kind) || model.reads().from_views.at(now) < model.reads().all.at(now)) return;
    for (const GroupSpec* router : out.run.system.linked_to(source, LinkType::writes_to)) {
      out.name_link(*router, source, "commands");
      out.name_link(*router, group, "queries");
    }
  }

  // A folded group shows the view that is furthest from its source.
  const Follower& shown_for(Nodes nodes) const {
    if (nodes.size() == 1) return model.follower_of(nodes[0]);
    return *std::ranges::max_element(model.followers(), {}, [&](const Follower& one) {
      return std::pair(one.progress.at(now).missed + one.progress.at(now).repeated, model.behind(one, now));
    });
  }

  Text lag_state(const Follower& one) const {
    const std::int64_t behind = model.behind(one, now);
    if (one.progress.at(now).missed > 0) return {"incomplete", Ink::refusing};
    if (behind > 0 && awaits_disk()) return {"source stalled"};
    if (behind > 0) return {fmt::format("{} behind", behind), lags(one) ? Ink::slow : Ink::quiet};
    return {"caught up"};
  }

  // The ledger can know of more. Where changes arrive out of order, some may yet be applied.
  static std::string missed_text(const Progress& progress) {
    return progress.late > 0 ? "some changes" : "at least " + counted(progress.missed, "change");
  }

  bool repeats_follow_crash(const Follower& one, const GroupSpec& crashed) const {
    return one.progress.at(call_cards::first_crash(out.run, crashed, now)).repeated == 0;
  }

  Parts view_parts(Nodes nodes, Card& card) const {
    const Follower& one = shown_for(nodes);
    const Progress progress = one.progress.at(now);
    out.hide(cqrs::kBehind, card);
    card.state = lag_state(one);
    Parts parts;
    if (!out.is_up(nodes)) parts.push_back(count_part(model.behind(one, now), "change", "behind", Ink::slow));
    if (const Record* poison = poison_of(one))
      parts.push_back({.label = {fmt::format("stuck on key {}, a poison event", consuming::kWorkFailed.of(*poison).key),
                                 Ink::refusing}});
    if (const auto rebuilt = model.rebuilt(nodes[0], now); rebuilt && out.is_up(nodes))
      parts.push_back(
          {Part::Type::gauge,
           {fmt::format("rebuilding a second view, {} of {}", *rebuilt, model.written(now)), Ink::undecided},
           static_cast<double>(*rebuilt) / std::max(1.0, static_cast<double>(model.written(now)))});
    else if (out.is_up(nodes) && model.recorded().count(cqrs::kRebuildEnded, nodes, now) >= std::ssize(nodes))
      parts.push_back({.label = {"serves the rebuilt view", Ink::good}});
    const Text applied{counted(progress.held, "change") +
                       (nodes.size() < one.nodes.size() ? " applied by the group" : " applied")};
    if (progress.missed > 0)
      parts.insert(parts.end(),
                   {changes_around(progress.last_missed, one, {missed_text(progress) + " missed", Ink::refusing}),
                    {.label = applied}});
    else
      parts.push_back(changes_around(progress.next, one, applied));
    if (const std::int64_t behind = model.behind(one, now); lags(one) && !has_one_key && out.is_up(nodes))
      parts.push_back(
          {Part::Type::queue, {fmt::format("{} not yet applied", behind), Ink::slow}, static_cast<double>(behind)});
    if (has_one_key && nodes.size() == 1 && poison_of(one) == nullptr) parts.push_back(batch_progress(nodes[0]));
    parts.push_back(count_part(progress.repeated, "", "applied again", Ink::refusing));
    parts.push_back(count_part(progress.late, "", "applied out of order", Ink::refusing));
    if (const std::int64_t gaps = out.value(cqrs::kHoles, one.nodes); gaps > 0)
      parts.push_back(
          {Part::Type::queue, {counted(gaps, "gap") + " remembered", Ink::undecided}, static_cast<double>(gaps)});
    parts.push_back(count_part(model.count(&Counts::stale, nodes, now), "stale answer", "so far",
                               !has_one_key && is_often_stale() ? Ink::refusing : Ink::quiet));
    parts.push_back(count_part(model.recorded().count(cqrs::kTooOld, nodes, now), "read", "refused as too early"));
    return parts;
  }

  Parts relay_parts(Nodes nodes, Card& card) const {
    const Follower& one = model.followers().front();
    const Progress progress = one.progress.at(now);
    if (card.state.text.empty()) card.state = lag_state(one);
    Parts parts;
    if (const Record* gone = stopped_by(cqrs::kPositionGone, one)) {
      card.state = {"stuck", Ink::refusing};
      const LogPositionGone gap = cqrs::kPositionGone.of(*gone);
      parts.push_back(lost_part(fmt::format("needs entry {}, log starts at {}", gap.position, gap.log_start),
                                gap.log_start - gap.position));
      parts.push_back(count_part(model.behind(one, now), "change", "not published", Ink::refusing));
      return parts;
    }
    parts.push_back(
        changes_around(progress.next, one, {fmt::format("{} published", model.count(&Counts::applied, nodes, now))}));
    parts.push_back(count_part(model.count(&Counts::repeated, nodes, now), "", "published again", Ink::refusing));
    if (const Record* reset = model.recorded().find_latest(kLogPositionReset, nodes, now))
      parts.push_back(
          {.label = {kLogPositionReset.of(*reset).has_snapshot ? "took a new snapshot" : "skipped ahead in the log",
                     Ink::undecided}});
    if (const Record* confirmed = model.recorded().find_latest(cqrs::kReadConfirmed, nodes, now)) {
      const cqrs::LogReadConfirmed read = cqrs::kReadConfirmed.of(*confirmed);
      parts.push_back(
          {.label = {fmt::format("checkpoint at {}, log released up to {}", read.saved_position, read.position),
                     read.position > read.saved_position ? Ink::undecided : Ink::quiet}});
    }
    return parts;
  }

  // Event stores and replicated stores show their own logs.
  void show_source() const {
    const GroupSpec* source = group.linked(LinkType::reads);
    if (!has_table(*source->kind) || replication_of(*source->kind) != StoreRole::Replication::none) return;
    out.show(*source, [&](Nodes nodes, Card& card) {
      if (nodes.size() < source->nodes.size()) return Parts{};
      Parts parts;
      if (std::ranges::count(card.parts, Part::Type::log, &Part::type) == 0)
        parts.push_back(log_part({counted(model.written(now), "change") + " written"}, model.changes(now),
                                 [&](std::int64_t change) { return Item{version_text(change)}; }));
      if (is_view(*group.kind)) return parts;
      const std::int64_t waiting = model.behind(model.followers().front(), now);
      const std::string_view where =
          group.values.word("reads") == "capture" ? "unpublished in the log" : "in the outbox";
      parts.push_back({Part::Type::queue,
                       {fmt::format("{} {}", waiting, where), lags(model.followers().front()) ? Ink::slow : Ink::quiet},
                       static_cast<double>(waiting)});
      return parts;
    });
  }

  // With one key, a client's card lists the versions that it wrote or read.
  Parts client_parts(Nodes nodes, Card& card) const {
    const std::int64_t stale = model.count(&Counts::stale, nodes, now);
    Part answers{Part::Type::log};
    for (const auto& [event, done] : model.operations().last(has_one_key ? 2 * kCellsMax : 0, now)) {
      if (!std::ranges::binary_search(nodes, done.client)) continue;
      const std::string version = done.version > 0 ? fmt::format("v{}", done.version) : "";
      // A read before the first write is neither stale nor fresh.
      if (done.is_stale || !version.empty())
        answers.items.push_back({version.empty() ? "none" : version, {done.is_stale ? Ink::refusing : Ink::serving}});
      answers.label = {fmt::format("last {} {}{}", done.is_query ? "read" : "wrote",
                                   version.empty() ? "nothing" : version, done.is_stale ? ": stale" : ""),
                       done.is_stale ? Ink::refusing : Ink::quiet};
    }
    if (!answers.label.text.empty())
      std::erase_if(card.parts,
                    [](const Part& part) { return part.type == Part::Type::log && part.label.ink == Ink::quiet; });
    return {answers,
            count_part(stale, "stale read", "so far", !has_one_key && is_often_stale() ? Ink::refusing : Ink::quiet)};
  }

  std::int64_t recent(const picture::diagrams::Tally& tally) const { return tally.at(now) - tally.at(out.earlier); }
  bool is_often_stale() const { return 10 * recent(model.reads().stale) > recent(model.reads().of_written); }

  std::string duplicate_cause(const GroupSpec& broker) const {
    const SystemGraph::Groups senders = out.run.system.publishers_to(broker, group.link(LinkType::reads).topic);
    if (senders.size() != 1 || group.values.word("projection.commit") == "after-view")
      return "since it does not detect duplicates";
    const GroupSpec& sender = *senders[0];
    const bool competes = sender.kind->consumer && sender.nodes.size() > 1 &&
                          !shares_work(*sender.kind, sender.values) && !sender.values.has("election");
    if (!competes && sender.kind->consumer && repeats_follow_crash(shown_for(group.nodes), sender))
      return fmt::format("which {} resent from its last checkpoint", sender.name);
    return competes ? fmt::format("because every instance of {} publishes them", sender.name)
                    : fmt::format("since it does not detect duplicates from {}", sender.name);
  }

  void say_damage() const {
    const Follower& one = shown_for(group.nodes);
    const Progress progress = one.progress.at(now);
    const std::string name = out.name(one.nodes);
    const GroupSpec& source = *group.linked(LinkType::reads);
    if (progress.late > progress.missed)
      out.say(Rank::loss, group,
              fmt::format("{} has applied {} out of order, so its view can be wrong", name,
                          counted(progress.late, "change")));
    if (progress.missed > 0) out.say(Rank::loss, group, fmt::format("{} has missed {}", name, missed_text(progress)));
    if (progress.repeated > 0)
      out.say(Rank::loss, group,
              fmt::format("{} has applied {} again, {}", name, counted(progress.repeated, "change"),
                          is_broker(*source.kind) || !repeats_follow_crash(one, group)
                              ? duplicate_cause(source)
                              : "after restarting from an older checkpoint"));
    if (const Record* poison = poison_of(one))
      out.say(Rank::failing, group,
              fmt::format("{} is stuck on a poison event for key {}, and all later changes wait", name,
                          consuming::kWorkFailed.of(*poison).key));
  }

  void say_one_key(const std::string& name, std::int64_t behind) const {
    if (model.changes(now) == 0)
      return out.say(
          Rank::steady, group,
          fmt::format("Nothing is written yet. Commands go to {}, and queries to its copy {}", source_name(), name));
    const ProjectionModel::Completed last = model.operations().at(now);
    const std::string newest = version_text(model.changes(now) - 1);
    if (behind == 0)
      out.say(Rank::steady, group, fmt::format("{} has caught up with {}, so a read now is fresh", name, newest));
    else if (last.is_stale)
      out.say(Rank::failing, group,
              fmt::format("{} {}: {} is written, but {} has not applied it yet", out.name(last.client),
                          last.misses_own ? "missed its own write" : "got a stale answer", newest, name));
    else
      out.say(Rank::transition, group, fmt::format("{} has not applied {} yet, so a read now is stale", name, newest));
  }

  std::string gap_cause() const {
    const GroupSpec& source = *group.linked(LinkType::reads);
    if (source.kind->name != "event-store" || source.values.integer("number_step") == 1)
      return ", in case a change still fills one";
    return fmt::format(", since {} numbers its events in steps of {}", source.name,
                       source.values.integer("number_step"));
  }

  // Any fault but a surge can keep it from working at its capacity.
  bool is_hindered() const {
    return std::ranges::any_of(out.run.marks.inForce(now), [](auto* one) { return one->verb != name_id("overload"); });
  }

  // A view is a queue with one worker.
  void say_capacity(const std::string& name, std::int64_t behind) const {
    const std::optional<run_file::Event> then = out.run.file.event(out.earlier);
    const double each = group.values.distribution("projection.service_time").mean();
    if (!then || then->record.time >= out.frame.time || each <= 0) return;
    const double rate = static_cast<double>(model.changes(now) - model.changes(out.earlier)) /
                        (out.frame.time - then->record.time).seconds();
    if (rate * each < (model.reads().all.at(now) == 0 ? 0.5 : 1) || model.slowest(now).nodes.size() > 1 ||
        is_hindered())
      return;
    const std::string rates =
        fmt::format("it can apply {}, and about {} arrive", phrase::rate(1 / each), phrase::rate(rate));
    const bool is_exponential =
        group.values.text("projection.service_time").starts_with("exponential") && rate * each < 1;
    const std::string detail = is_exponential ? ". An M/M/1 queue predicts a lag of " +
                                                    phrase::duration(Duration::from_seconds(1 / (1 / each - rate)))
                                              : ": " + rates;
    const bool has_restarted = out.frame.state.nodes[index(group.nodes[0])].since > Instant::start();
    out.say(Rank::transition, group,
            rate * each >= 1 ? fmt::format("{} falls behind: {}", name, rates)
            : static_cast<double>(behind) > rate || (has_restarted && lags(model.slowest(now)))
                ? fmt::format("{} slowly works off {}: {}", name, counted(behind, "change"), rates)
            : has_restarted ? fmt::format("{} has caught up, using only its spare capacity: {}", name, rates)
                            : fmt::format("{} is {} busy, so changes queue by chance{}", name,
                                          phrase::percent(rate * each), detail));
  }

  void say_progress() const {
    const Follower& one = model.slowest(now);
    const std::string name = out.name(one.nodes);
    const std::int64_t behind = model.behind(one, now);
    for (const NodeId& node : group.nodes)
      if (model.rebuilt(node, now) && out.is_up({&node, 1}))
        out.say(Rank::transition, group,
                out.name(node) + " replays all changes into a new view, while the old one answers");
    if (has_one_key && one.progress.at(now).missed == 0 && call_cards::any_runs(out.frame, one.nodes))
      return say_one_key(name, behind);
    const std::string changes = counted(behind, "change");
    const std::string lag = out.is_up(one.nodes) ? fmt::format("{} is {} behind {}", name, changes, source_name())
                                                 : fmt::format("Writes to {} do not wait for {}, which is {} behind",
                                                               source_name(), name, changes);
    if ((model.reads().all.at(now) == 0 || lags(one)) && out.is_up(one.nodes) && one.progress.at(now).missed == 0)
      say_capacity(name, behind);
    if (lags(one))
      out.say(is_often_stale() ? Rank::failing : Rank::transition, group,
              is_often_stale() ? lag + ", so some reads are stale" : lag);
    if (is_often_stale() && recent(model.reads().own_missed) > 0)
      out.say(Rank::failing, group,
              fmt::format("Some reads miss the client's own write, since {} applies it only later", group.name));
    if (const std::int64_t gaps = out.value(cqrs::kHoles, one.nodes); gaps > 0)
      out.say(Rank::transition, group,
              fmt::format("{} remembers {} in the log{}", name, counted(gaps, "gap"), gap_cause()));
    if (is_often_stale() && model.reads().own_missed.at(now) == 0 &&
        model.count(&Counts::stale, group.nodes, now) > 0 && !lags(one))
      out.say(Rank::steady, group, "Some reads are stale, but none misses the client's own write");
    if (const Record* rebuilt = model.recorded().find_latest(cqrs::kRebuildEnded, group.nodes, now))
      out.say(Rank::steady, group, out.name(rebuilt->node) + " has switched to its rebuilt view");
    say_steady_work(one);
  }

  void say_steady_work(const Follower& one) const {
    const std::int64_t reads = recent(model.reads().all), from_views = recent(model.reads().from_views);
    if (reads > 0 && from_views == 0 && out.is_up(group.nodes) && has_own_claim(out.run.scenario))
      out.say(
          Rank::transition, group,
          fmt::format("{} answers the reads as well as the writes, and {} answers none", source_name(), group.name));
    if (reads > 0 && from_views == reads && !is_hindered() && !lags(one) && !is_often_stale())
      out.say(Rank::steady, group,
              fmt::format("{} answers the reads from its own copy, and {} {} the writes", group.name, source_name(),
                          model.sources().size() != 1                ? "have"
                          : model.sources()[0]->kind->has_operations ? "makes"
                                                                     : "takes"));
    if (!lags(one) && out.is_up(one.nodes) && one.progress.at(now).applied > 0 && one.progress.at(now).missed == 0)
      out.say(Rank::routine, group,
              fmt::format("{} has applied {}, the last with a delay of {}", group.name,
                          counted(one.progress.at(now).held, "change"), phrase::duration(one.progress.at(now).delay)));
  }

  void say_relay() const {
    const Follower& one = model.followers().front();
    if (const Record* gone = stopped_by(cqrs::kPositionGone, one)) {
      const std::int64_t needed = cqrs::kPositionGone.of(*gone).position;
      const bool has_released = std::ranges::any_of(
          model.recorded().until(cqrs::kReadConfirmed, gone->node, gone->id),
          [&](const Record& confirmed) { return cqrs::kReadConfirmed.of(confirmed).position > needed; });
      const std::string text = group.name + " has lost its place in the log";
      if (!has_released || has_replication_slots(*group.linked(LinkType::reads)))
        return out.say(Rank::loss, group, text);
      return out.say(Rank::loss, group,
                     fmt::format("{}, because it let {} delete the log beyond its checkpoint", text, source_name()));
    }
    if (lags(one))
      out.say(Rank::failing, group,
              fmt::format("{} holds {} that {} has not published", source_name(),
                          counted(model.behind(one, now), "change"), group.name));
    if (const std::int64_t repeated = one.progress.at(now).repeated; repeated > 0)
      out.say(
          Rank::transition, group,
          fmt::format("{} has published {} again{}", group.name, counted(repeated, "change"),
                      group.nodes.size() == 1 && repeats_follow_crash(one, group) ? ", from its last checkpoint" : ""));
    if (one.progress.at(now).applied > one.progress.at(out.earlier).applied && out.is_up(group.nodes))
      out.say(Rank::routine, group,
              fmt::format("{} has published {} of {}", group.name, counted(one.progress.at(now).held, "change"),
                          source_name()));
  }
};

}  // namespace

void add_projection_cards(const CardWriter& out, const ProjectionModel& model) {
  const ProjectionCards cards{out, model};
  cards.show_source();
  cards.name_links();
  if (!is_view(*model.group().kind)) {
    out.show(model.group(), [&](Nodes nodes, Card& card) { return cards.relay_parts(nodes, card); });
    return cards.say_relay();
  }
  out.show(model.group(), [&](Nodes nodes, Card& card) { return cards.view_parts(nodes, card); });
  for (const GroupSpec& group : out.run.system.groups())
    if (group.kind->has_operations && group.kind->caller)
      out.show(group, [&](Nodes nodes, Card& card) { return cards.client_parts(nodes, card); });
  cards.say_damage();
  cards.say_progress();
}

}  // namespace orrery::scene::events
