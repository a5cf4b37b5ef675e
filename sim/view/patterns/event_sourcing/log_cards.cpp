// The cards of an event store, of its command handlers and of its event handlers.
#include <algorithm>

#include <fmt/format.h>

#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/events/event_sourcing_events.h"
#include "patterns/event_sourcing/store_orders.h"
#include "run/run_file/instances.h"
#include "view/claim/claim.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/event_cards.h"
#include "view/patterns/event_sourcing/log_model.h"

namespace orrery::scene::events {

namespace {

namespace es = event_sourcing;
using picture::diagrams::entity_text;
using picture::diagrams::LogModel;
using picture::diagrams::text_of_event;

struct LogCards {
  using Subscription = LogModel::Subscription;
  static constexpr std::int64_t kLongReplay = 200, kNotableLag = 10;  // events

  const CardWriter& out;
  const LogModel& model;
  const GroupSpec& store = model.store();
  const RecordId now = out.now;
  const std::span<const Commit> log = model.log(now);

  std::int64_t count(Name event, Nodes nodes) const { return model.recorded().count(event, nodes, now); }
  const Record* latest(Name event, Nodes nodes) const { return model.recorded().find_latest(event, nodes, now); }

  // nullptr if the log has no such position.
  const Commit* event_at(std::int64_t position) const {
    return position >= 0 && position < std::ssize(log) ? &log[static_cast<std::size_t>(position)] : nullptr;
  }
  const Commit* last_of(const LogModel::Positions& positions) const {
    const auto known = positions.until(now);
    const Commit* commit = known.empty() ? nullptr : event_at(known.back().value);
    return commit != nullptr && commit->made <= known.back().since ? commit : nullptr;
  }

  Item event_row(const Commit& commit, bool names_entity, bool is_wrong = false) const {
    const LogModel::State state = model.state_after(commit, now);
    const std::string what = text_of_event(commit.event());
    return {.text = names_entity ? entity_text(commit) : what,
            .colour = {is_wrong || state.is_invalid ? Ink::refusing : Ink::serving},
            .note = names_entity ? what : state.text,
            .tip = fmt::format("Position {}: {} {} → {}", commit.position, entity_text(commit), what, state.text),
            .subject = {"stream", std::to_string(commit.entity), store.nodes.front()}};
  }

  // In its stream; nullptr if that is long ago.
  const Commit* event_before(const Commit& commit) const {
    constexpr std::int64_t kSearched = 500;
    for (std::int64_t back = 1; back <= kSearched; ++back)
      if (const Commit* before = event_at(commit.position - back); before != nullptr && before->entity == commit.entity)
        return before;
    return nullptr;
  }

  // The event, after the one before it in its stream.
  Part wrong_event(const Commit& commit, std::string label) const {
    Part part{Part::Type::rows, {std::move(label), Ink::refusing}};
    const auto add = [&](const Commit& one) {
      part.items.push_back(event_row(one, false, &one == &commit));
      // A long name would take the room of the state.
      if (const std::string writer = out.name(one.writer); writer.size() <= 8)
        part.items.back().text.insert(0, writer + ": ");
      part.items.back().tip += fmt::format(", by {}", out.name(one.writer));
    };
    if (const Commit* before = event_before(commit)) add(*before);
    add(commit);
    return part;
  }

  Part latest_events() const {
    constexpr std::size_t kStreamRows = 4, kMixedRows = 3, kCompared = 30;
    const bool is_one_stream = std::ranges::all_of(log.last(std::min(kCompared, log.size())),
                                                   [&](const Commit& one) { return one.entity == log.back().entity; });
    if (log.empty()) return {.label = {"the event log is empty"}};
    Part part{Part::Type::rows, {is_one_stream ? "latest events of " + entity_text(log.back()) : "latest events"}};
    for (const Commit& commit : log.last(std::min(is_one_stream ? kStreamRows : kMixedRows, log.size())))
      part.items.push_back(event_row(commit, !is_one_stream));
    return part;
  }

  // By position. One that is listed again is red.
  Part parked_events() const {
    const auto parked = model.parked().until(now);
    if (parked.empty()) return {};
    return log_part({counted(std::ssize(parked), "event") + " parked", Ink::undecided}, std::ssize(parked),
                    [&](std::int64_t n) {
                      const auto entry = parked.begin() + n;
                      const bool is_repeated = std::any_of(entry - std::min(n, kCellsMax), entry,
                                                           [&](const auto& one) { return one.value == entry->value; });
                      return Item{std::to_string(entry->value), {is_repeated ? Ink::refusing : Ink::undecided}};
                    });
  }

  // Sagas that have stayed unfinished throughout the recent past.
  bool is_overdue(std::int64_t LogModel::Unfinished::* what) const {
    constexpr std::uint64_t kSamples = 32;
    const auto from = static_cast<std::uint64_t>(out.earlier), span = static_cast<std::uint64_t>(now) - from;
    for (std::uint64_t n = 0; n <= kSamples; ++n)
      if (model.unfinished(RecordId{from + span * n / kSamples}).*what <= 0) return false;
    return !model.subscriptions().empty();
  }

  Parts store_parts(Nodes nodes, Card& card) const {
    card.state = {counted(std::ssize(log), "event")};
    Parts parts;
    if (const Commit* invalid = last_of(model.invalid()))
      parts.push_back(wrong_event(*invalid, fmt::format("{} went wrong at {}", entity_text(*invalid),
                                                        picture::diagrams::time_text(invalid->time))));
    else if (const Commit* twice = last_of(model.duplicates()))
      parts.push_back(wrong_event(
          *twice, fmt::format("{} stored twice, last for {}",
                              counted(std::ssize(model.duplicates().until(now)), "event"), entity_text(*twice))));
    else
      parts.push_back(latest_events());
    if (is_overdue(&LogModel::Unfinished::orders))
      parts.push_back(count_part(model.unfinished(now).orders, "paid order", "not shipped", Ink::refusing));
    if (is_overdue(&LogModel::Unfinished::coins))
      parts.push_back(count_part(model.unfinished(now).coins, "unit", "sent but not received", Ink::refusing));
    if (const Record* truncated = latest(es::kTruncated, nodes)) {
      const es::StreamTruncated cut = es::kTruncated.of(*truncated);
      parts.push_back(
          {.label = {fmt::format("stream {} truncated, {} deleted", cut.stream, counted(cut.deleted, "event")),
                     Ink::undecided}});
    }
    parts.push_back(count_part(count(es::kStreamDeleted, nodes), "stream", "deleted", Ink::undecided));
    parts.push_back(parked_events());
    parts.push_back(count_part(count(es::kSnapshotKept, nodes), "snapshot", "saved"));
    parts.back().is_filler = true;
    if (const std::int64_t needed = store.values.integer("delivery.checkpoint_events");
        !model.subscriptions().empty() && std::ssize(log) < needed &&
        store.values.duration("delivery.checkpoint_after") > out.run.scenario.run_for)
      parts.insert(parts.begin(),
                   Part{Part::Type::gauge,
                        {fmt::format("{} of {} events for a checkpoint", log.size(), needed), Ink::undecided},
                        static_cast<double>(log.size()) / static_cast<double>(needed)});
    return parts;
  }

  // nullptr if the node has crashed since.
  const Record* last_replay(Nodes nodes) const {
    const Record* load = latest(es::kAggregateLoaded, nodes);
    return load != nullptr && load->time >= out.frame.state.nodes[index(load->node)].since ? load : nullptr;
  }

  // Empty if the aggregate's last event is not among the latest.
  std::string replayed_state(const Record& load) const {
    const std::int64_t stream = es::kAggregateLoaded.of(load).stream;
    for (auto commit = log.rbegin(); commit != log.rend() && commit - log.rbegin() < kCellsMax; ++commit)
      if (commit->entity == stream && commit->made < load.id) return model.state_after(*commit, now).text;
    return {};
  }

  Parts writer_parts(Nodes nodes, Card& card) const {
    if (const std::int64_t upgrades = count(es::kUpgrade, nodes); upgrades >= std::ssize(nodes))
      card.state = {"upgraded", Ink::good};
    Parts parts;
    if (const Record* failure = latest(es::kRebuildFailed, nodes); out.is_recent(failure))
      parts.push_back(
          {.label = {fmt::format("cannot load stream {}, no usable snapshot", es::kRebuildFailed.of(*failure).stream),
                     Ink::refusing}});
    if (const Record* load = last_replay(nodes); load != nullptr && es::kAggregateLoaded.of(*load).events > 0) {
      const es::AggregateLoaded loaded = es::kAggregateLoaded.of(*load);
      const Text label{
          fmt::format("replayed {} ({})", counted(loaded.events, "event"), phrase::duration(loaded.duration)),
          loaded.events > kLongReplay ? Ink::slow : Ink::quiet};
      const auto numbered = [](std::int64_t n) { return Item{std::to_string(n + 1)}; };
      parts.push_back(std::ssize(log) <= kCellsMax ? log_part(label, loaded.events, numbered) : Part{.label = label});
      if (loaded.events > kLongReplay) parts.back() = {Part::Type::queue, label, static_cast<double>(loaded.events)};
      if (const std::string state = replayed_state(*load); !state.empty() && std::ssize(log) <= kCellsMax)
        parts.push_back({.label = {"and got " + state, Ink::text}});
    } else if (std::ranges::all_of(nodes, [&](const NodeId& node) { return last_replay({&node, 1}) == nullptr; })) {
      parts.push_back({.label = {"no state in memory"}});
    }
    parts.push_back(count_part(count(es::kAppendConflicted, nodes), "version conflict", "so far"));
    parts.back().is_filler = true;
    parts.push_back(count_part(count(es::kCommandRecognised, nodes), "duplicate", "detected", Ink::good));
    parts.push_back(count_part(count(es::kAppendRepeated, nodes), "append", "deduplicated", Ink::good));
    return parts;
  }

  // A recent redelivery of an event that has failed repeatedly and is not parked.
  const Record* failing_event(Nodes nodes, const Subscription& one) const {
    const Record *retry = latest(es::kEventRetried, nodes),
                 *parked = latest(consuming::kDeadLettered, one.group->nodes);
    if (!out.is_recent(retry)) return nullptr;
    const es::EventRetried retried = es::kEventRetried.of(*retry);
    if (retried.attempt <= 2 || (parked != nullptr && parked->id > retry->id)) return nullptr;
    const auto number_of = [](const Record& done) { return consuming::kMessageDone.of(done).number; };
    for (const NodeId node : one.group->nodes) {
      const auto handled = model.recorded().until(consuming::kMessageDone, node, now);
      const auto since = std::ranges::upper_bound(handled, retry->id, {}, &Record::id);
      if (std::ranges::count(since, handled.end(), retried.position, number_of) > 0) return nullptr;
    }
    return retry;
  }

  Parts reader_parts(const Subscription& one, Nodes nodes, Card& card) const {
    out.hide(cqrs::kBehind, card);
    const std::int64_t behind = model.behind(one, now), position = one.position.at(now);
    if (one.position.until(now).empty()) {
      card.state = {"not subscribed"};
      return {};
    }
    if (card.state.ink != Ink::refusing && !one.group->values.has("election"))
      card.state =
          out.is_disk_stalled(store)
              ? Text{"source stalled"}
              : Text{behind > 0 ? fmt::format(fmt::runtime(nodes.size() < one.group->nodes.size() ? "shared lag {}"
                                                                                                  : "{} behind"),
                                              behind)
                                : "caught up",
                     behind > kNotableLag ? Ink::slow : Ink::quiet};
    Parts parts;
    if (const Record* retry = failing_event(nodes, one)) {
      const es::EventRetried retried = es::kEventRetried.of(*retry);
      parts.push_back(
          {.label = {fmt::format("event {} fails, attempt {}", retried.position, retried.attempt), Ink::refusing}});
    }
    parts.push_back(log_part({counted(count(consuming::kMessageDone, nodes), "event") + " handled"},
                             std::min<std::int64_t>(std::ssize(log), position + kCellsMax / 2), [&](std::int64_t n) {
                               return Item{.style = n < position ? Item::Style::solid : Item::Style::hollow};
                             }));
    parts.push_back(
        count_part(one.repeated.count(consuming::kMessageDone, nodes, now), "event", "redelivered", Ink::refusing));
    parts.push_back(count_part(one.late.count(consuming::kMessageDone, nodes, now), "", "out of order", Ink::refusing));
    parts.push_back(count_part(count(consuming::kDeadLettered, nodes), "", "parked", Ink::undecided));
    parts.push_back(count_part(count(es::kCompensated, nodes), "compensation", "sent", Ink::good));
    return parts;
  }

  void say_store() const {
    if (const Commit* invalid = last_of(model.invalid())) {
      const GroupSpec* writers = out.run.system.group_of(invalid->writer);
      const bool is_blind = writers != nullptr && writers->values.word("expects") == "nothing";
      out.say(
          Rank::loss, store,
          fmt::format("{} left {} with {}{}", out.name(invalid->writer), entity_text(*invalid),
                      model.state_after(*invalid, now).text, is_blind ? ", appending without a version check" : ""));
    }
    if (const Commit* twice = last_of(model.duplicates())) {
      const Commit* before = event_before(*twice);
      const Commit& woken = before != nullptr && model.resumed_before(*before) ? *before : *twice;
      const std::string cause =
          model.resumed_before(woken)
              ? out.name(woken.writer) + " finished commands after a pause, when they had already been retried"
              : "a retried command was executed again";
      out.say(Rank::loss, store,
              fmt::format("{} has stored {} twice, because {}", store.name,
                          counted(std::ssize(model.duplicates().until(now)), "event"), cause));
    }
    const bool is_drained = std::ranges::all_of(
        model.subscriptions(), [&](const Subscription& one) { return model.behind(one, now) <= kNotableLag; });
    const auto ignores_old_events = [&](const GroupSpec* group) {
      return count(es::kUpgrade, group->nodes) > 0 && !group->values.boolean("upcast");
    };
    if (is_overdue(&LogModel::Unfinished::orders))
      out.say(is_drained ? Rank::failing : Rank::transition, store,
              fmt::format("{} has {} not shipped{}", store.name, counted(model.unfinished(now).orders, "paid order"),
                          is_drained && std::ranges::any_of(model.writers(), ignores_old_events)
                              ? ", and the upgraded code ignores events in the old format"
                              : ""));
    if (is_drained && is_overdue(&LogModel::Unfinished::coins))
      out.say(Rank::failing, store,
              fmt::format("{} of money are debited but neither credited nor refunded",
                          counted(model.unfinished(now).coins, "unit")));
  }

  void say_writer(const GroupSpec& group) const {
    if (const Record* failure = latest(es::kRebuildFailed, group.nodes); out.is_recent(failure))
      out.say(Rank::loss, group,
              fmt::format("{} cannot load stream {}, since its old events are deleted and no snapshot replaces them",
                          group.name, es::kRebuildFailed.of(*failure).stream));
    const Record* load = last_replay(group.nodes);
    if (load == nullptr && !log.empty() && count(es::kAggregateLoaded, group.nodes) > 0 &&
        run_file::used_count(out.run.file, group.nodes) == 1)
      out.say(Rank::transition, group,
              fmt::format("The state in memory is gone, but {} still has {} to rebuild it from", store.name,
                          counted(std::ssize(log), "event")));
    if (load == nullptr) return;
    const es::AggregateLoaded loaded = es::kAggregateLoaded.of(*load);
    const std::string events = counted(loaded.events, "event");
    if (count(es::kUpgrade, group.nodes) > 0 && count(es::kRebuildFailed, group.nodes) == 0 &&
        count(es::kSnapshotKept, group.nodes) > 0)
      out.say(has_own_claim(out.run.scenario) ? Rank::transition : Rank::steady, group,
              fmt::format("The upgrade made the old snapshots unusable, and {} replayed up to {} for one command",
                          group.name, counted(model.longest_replay(now), "event")));
    if (count(es::kCommandRecognised, group.nodes) + count(es::kAppendRepeated, group.nodes) > 0 &&
        model.duplicates().until(now).empty())
      out.say(Rank::steady, group, "Stable event ids keep retried commands from being stored again");
    if (const std::int64_t conflicts = count(es::kAppendConflicted, group.nodes); 10 * conflicts > std::ssize(log))
      out.say(
          Rank::steady, group,
          fmt::format("The version check has rejected {} from {}", counted(conflicts, "outdated append"), group.name));
    if (const Record* first = model.recoveries().find_latest(es::kAggregateLoaded, group.nodes, now))
      out.content.conditions.push_back(
          {Rank::steady,
           fmt::format("After its restart {} rebuilt the state by replaying {}", out.name(first->node),
                       counted(es::kAggregateLoaded.of(*first).events, "event")),
           group.name, true});
    if (loaded.events == 0) return;
    out.say(claimed_figure(out.run.scenario).subject == "events_loaded" ? Rank::steady : Rank::routine, group,
            fmt::format("{} replayed {} to get the state for its last command{}", group.name, events,
                        model.snapshot_of(loaded.stream, load->id) == 0 && loaded.events > kLongReplay
                            ? ", since there is no snapshot"
                            : ""));
  }

  void say_reader(const Subscription& one) const {
    const GroupSpec& group = *one.group;
    const auto starts = one.position.until(now);
    if (starts.empty())
      return out.say(Rank::steady, group, fmt::format("{} has not subscribed to {} yet", group.name, store.name));
    const bool is_about_order = claimed_figure(out.run.scenario).subject == "events_out_of_order";
    if (const std::int64_t late = one.late.count(consuming::kMessageDone, group.nodes, now); late > 0)
      out.say(is_about_order ? Rank::loss : Rank::failing, group,
              fmt::format("{} has handled {} out of order{}", group.name, counted(late, "event"),
                          run_file::used_count(out.run.file, group.nodes) > 1
                              ? ", and its instances can work on events of one stream in parallel"
                              : ""));
    if (const std::int64_t missed = one.missed.at(now); missed > 0) {
      out.content.nodes[index(store.nodes[0])].parts.push_back(
          count_part(missed, "", "deleted undelivered", Ink::refusing));
      out.say(Rank::loss, group,
              fmt::format("{} deleted {} before {} got them", store.name, counted(missed, "event"), group.name));
    }
    if (const std::int64_t twice = one.parked_again.at(now); twice > 0)
      out.say(Rank::failing, group,
              fmt::format(
                  "{} has parked {} twice{}", store.name, counted(twice, "poison event"),
                  store.values.word("delivery.late_answers") == "obeyed" ? ", because it accepts late responses" : ""));
    const auto waits_for_handlers = [&](const Link& link) {
      return std::ranges::count(model.writers(), link.to) > 0 && link.to->values.word("answers") == "handled";
    };
    const std::int64_t behind = model.behind(one, now);
    if (const auto call = std::ranges::find_if(group.links, waits_for_handlers);
        call != group.links.end() && behind > kNotableLag && out.run.marks.inForce(now).empty() &&
        out.run.activity->at(out.frame).between(group.nodes, call->to->nodes).endings.of(Ending::ok) == 0)
      out.content.conditions.insert(
          out.content.conditions.begin(),
          {Rank::failing,
           fmt::format("Deadlock: {0} waits for {1}, which waits until {0} handles the new event", group.name,
                       call->to->name),
           group.name});
    if (const Record* retry = failing_event(group.nodes, one);
        retry != nullptr && count(consuming::kDeadLettered, group.nodes) == 0)
      out.say(Rank::failing, group,
              fmt::format("{} keeps failing on event {}, and {} keeps redelivering it", group.name,
                          es::kEventRetried.of(*retry).position, store.name));
    say_reader_progress(one, behind);
  }

  void say_reader_progress(const Subscription& one, std::int64_t behind) const {
    const GroupSpec& group = *one.group;
    const Record* began = latest(es::kSubscriptionBegan, group.nodes);
    const auto start = began != nullptr ? es::kSubscriptionBegan.of(*began) : es::SubscriptionBegan{};
    const bool has_resumed = began != nullptr && began->id != one.position.until(now).front().since;
    if (const std::int64_t again = one.repeated.count(consuming::kMessageDone, group.nodes, now); again > 0)
      out.say(has_resumed ? Rank::failing : Rank::transition, group,
              fmt::format("{} has received {} again{}", group.name, counted(again, "event"),
                          !has_resumed || call_cards::first_crash(out.run, store, now) > began->id ? ""
                          : start.position == 0 ? fmt::format(", since {} restarts without a checkpoint", store.name)
                                                : fmt::format(", since {} restarted from its checkpoint at event {}",
                                                              store.name, start.position)));
    if (began != nullptr && !has_resumed && start.backlog > kNotableLag &&
        std::min(start.backlog, one.position.at(now)) > start.position &&
        group.values.duration("begins_at") > Duration())
      out.say(Rank::loss, group,
              fmt::format("{} has acted on {} from before it subscribed", group.name,
                          counted(std::min(start.backlog, one.position.at(now) - start.position), "old event")));
    if (behind > kNotableLag && !out.is_disk_stalled(store))
      out.say(Rank::transition, group,
              fmt::format("{} is {} behind {}", group.name, counted(behind, "event"), store.name));
    if (const std::int64_t parked = count(consuming::kDeadLettered, group.nodes); parked > 0)
      out.say(Rank::steady, group,
              fmt::format("{} has parked {}, so that {} can go on", store.name, counted(parked, "failing event"),
                          group.name));
    if (const std::int64_t undone = count(es::kCompensated, group.nodes); undone > 0)
      out.say(Rank::steady, group, fmt::format("{} has compensated {}", group.name, counted(undone, "rejected step")));
    if (behind <= kNotableLag && out.is_up(group.nodes) && out.is_up(store.nodes))
      out.say(Rank::routine, group,
              fmt::format("{} has handled {} of {}", group.name,
                          counted(count(consuming::kMessageDone, group.nodes), "event"), store.name));
  }
};

}  // namespace

void add_log_cards(const CardWriter& out, const LogModel& model) {
  const LogCards cards{out, model};
  out.show(model.store(), [&](Nodes nodes, Card& card) { return cards.store_parts(nodes, card); });
  cards.say_store();
  for (const LogModel::Subscription& one : model.subscriptions()) {
    out.show(*one.group, [&](Nodes nodes, Card& card) { return cards.reader_parts(one, nodes, card); });
    cards.say_reader(one);
    if (one.position.at(out.now) > one.position.at(out.earlier)) out.name_link(model.store(), *one.group, "events");
  }
  for (const GroupSpec* group : model.writers()) {
    out.show(*group, [&](Nodes nodes, Card& card) { return cards.writer_parts(nodes, card); });
    cards.say_writer(*group);
    if (out.is_disk_stalled(model.store()))
      out.content.links.push_back({group->name, model.store().name, {"appends wait", Ink::slow}});
  }
}

}  // namespace orrery::scene::events
