#include "view/followed.h"

#include <algorithm>
#include <optional>
#include <set>

#include "run/run_file/looks.h"

namespace orrery::view {

namespace {

constexpr int kLongestWay = 40;                  // causes that are gone back
constexpr std::uint64_t kLookedThrough = 4'000;  // events

class Follower {
 public:
  Follower(EventBlocks& events, const Hidden& hidden) : events_(events), hidden_(hidden) {}

  Followed around(RecordId moment, Duration reach) {
    const std::optional<Record> told = find(moment);
    if (!told) return {};
    const RecordId first = goBack(*told);
    const std::uint64_t last = number(first) + kLookedThrough;
    for (std::uint64_t id = number(first) + 1; id <= last; ++id) {
      const run_file::Event* event = events_.find(RecordId{id});
      if (event == nullptr || event->record.time > told->time + reach) break;
      take(*event, event->record.id > moment);
    }
    return std::move(followed_);
  }

 private:
  std::optional<Record> find(RecordId id) {
    const run_file::Event* event = events_.find(id);
    return event == nullptr ? std::nullopt : std::optional(event->record);
  }

  // Each once, however many messages come of it.
  void wait(const Record& end, FollowedWait::For what) {
    const auto isThis = [&](const FollowedWait& known) { return known.node == end.node && known.to == end.time; };
    if (std::none_of(followed_.waits.begin(), followed_.waits.end(), isThis))
      followed_.waits.push_back({what, end.node, end.name, end.as<records::Traffic>().began, end.time});
  }

  // To the timer or the order that it all began with.
  RecordId goBack(const Record& moment) {
    RecordId first = moment.id, id = moment.cause;
    NodeId addressee = kNoNode;  // of the last message on the way back
    for (int step = 0; step < kLongestWay && id != kNoCause; ++step) {
      const std::optional<Record> cause = find(id);
      if (!cause || !is_traffic(cause->kind)) break;
      handlers_.insert(id);
      first = id;
      id = cause->cause;
      if (isMessage(cause->kind)) addressee = cause->node;
      if (cause->kind != RecordKind::timer_fired) continue;
      // Whoever takes his time over a request answers by a timer, too; any other was set in an earlier passage.
      const std::optional<Record> setBy = find(id);
      if (setBy && setBy->kind == RecordKind::delivered && setBy->peer == addressee) continue;
      wait(*cause, FollowedWait::For::patience);
      break;
    }
    return first;
  }

  void take(const run_file::Event& event, bool isLater) {
    const Record record = event.record;
    if (!handlers_.contains(record.cause)) return;
    if (record.kind == RecordKind::synced || record.kind == RecordKind::worked) handlers_.insert(record.id);
    if (!isMessage(record.kind)) return;
    const MessageLook look = run_file::look_of(event, [this](RecordId id) { return events_.find(id); });
    // The answers to what came before the moment belong to it. Of what comes of it they do where it asks for votes.
    if (!isLater || look == MessageLook::vote) handlers_.insert(record.id);
    const run_file::RunFile& file = events_.file();
    if (hides(hidden_, file, record.node) || hides(hidden_, file, record.peer) ||
        hides(hidden_, file, record.name, look))
      return;
    followed_.messages.push_back(
        {record.id, record.peer, record.node, record.name, record.as<records::Traffic>().began, record.time});
    const std::optional<Record> cause = find(record.cause);
    if (!cause) return;
    if (cause->kind == RecordKind::synced) wait(*cause, FollowedWait::For::disk);
    if (cause->kind == RecordKind::worked || cause->kind == RecordKind::timer_fired)
      wait(*cause, FollowedWait::For::work);
  }

  EventBlocks& events_;
  const Hidden& hidden_;
  std::set<RecordId> handlers_;  // the events whose handlers belong to it
  Followed followed_;
};

}  // namespace

Followed followedAround(EventBlocks& events, RecordId moment, Duration reach, const Hidden& hidden) {
  return Follower(events, hidden).around(moment, reach);
}

}  // namespace orrery::view
