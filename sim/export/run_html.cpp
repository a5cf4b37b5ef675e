#include <algorithm>
#include <bit>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "core/safe_text.h"
#include "export/player_page.h"
#include "export/run_formats.h"
#include "patterns/leader_election/log_events.h"
#include "patterns/registry.h"
#include "patterns/sharding/sharding_events.h"
#include "run/state_text.h"
#include "run/tone_text.h"
#include "run_file/closing.h"
#include "run_file/event_text.h"
#include "run_file/frame.h"
#include "run_file/looks.h"

namespace orrery {

namespace {

using Json = nlohmann::ordered_json;

// Where the page's script finds the run, and its events.
constexpr std::string_view kHeadPlace = "/*HEAD*/null", kEventsPlace = "/*EVENTS*/";

// Of longer runs only what led to the sentences of the story is told event by event: the page tells the rest itself, by
// names and times, and without timers.
constexpr std::size_t kToldEvents = 50'000;
constexpr std::size_t kLongestChain = 40;

bool is_told_whole(const ExportedRun& run) {
  return static_cast<std::size_t>(run.last) - static_cast<std::size_t>(run.first) < kToldEvents;
}

constexpr std::string_view kStandings[] = {"serving", "in-charge", "undecided", "refusing", "down"};
constexpr std::string_view kMessageLooks[] = {"request", "reply", "vote", "vote-reply", "keep-alive", "bulk"};

// A closing tag within the data would end the script that holds it.
std::string for_script(const Json& value) {
  std::string json = terminal_text(value.dump(-1, ' ', false, Json::error_handler_t::replace));
  for (std::size_t at = 0; (at = json.find('<', at)) != std::string::npos;) json.replace(at, 1, "\\u003c");
  return json;
}

// What a node of each kind shows on the stage, as its pattern declares it.
Json fields_json(const run_file::RunFile& file) {
  Json kinds = Json::object();
  for (std::uint32_t i = 0; i < file.info().nodes.size(); ++i) {
    Json& fields = kinds[file.info().nodes[i].kind];
    if (!fields.is_null()) continue;
    fields = Json::array();
    for (const Field& field : run_file::fields_of(file.info(), NodeId{i})) {
      Json words = Json::object();
      for (const Word& word : field.words)
        words[std::string(word.text())] = kStandings[static_cast<int>(word.standing)];
      const std::string_view shown = field.shown == Shown::as_epoch  ? "epoch"
                                     : field.shown == Shown::as_load ? "load"
                                                                     : "text";
      fields.push_back({{"name", field.text()},
                        {"shown", shown},
                        {"caption", field.caption},
                        {"words", words},
                        {"isRoutine", field.weight == Weight::detail}});
    }
  }
  return kinds;
}

// Of each node what was so before the first event that is exported.
Json state_json(const ExportedRun& run) {
  const run_file::RunFile& file = run.file;
  run_file::FrameReader frames(file);
  Json nodes = Json::array();
  for (const run_file::NodeState& node :
       frames.after(RecordId{static_cast<std::uint64_t>(run.first) - 1}).state.nodes) {
    Json fields = Json::object();
    for (const run_file::ShownField& field : node.fields)
      fields[std::string(file.name(field.name))] = {{"text", state_text(file.info(), field.value, field.type)},
                                                    {"since", field.since.nanoseconds()}};
    nodes.push_back({{"up", node.up},
                     {"paused", node.paused},
                     {"since", node.since.nanoseconds()},
                     {"fields", node.up ? std::move(fields) : Json::object()}});
  }
  return nodes;
}

// The timers of nodes: [node, name, when it was set, when it is due, the events by which it was set and ended].
Json timers_json(const ExportedRun& run) {
  struct Timer {
    run_file::PendingTimer pending;
    std::int64_t set_by, ended_by;
  };
  std::vector<Timer> timers;
  std::map<std::uint64_t, std::size_t> open;  // by number
  const auto position = [&](RecordId event) {
    return static_cast<std::int64_t>(event) - static_cast<std::int64_t>(run.first);
  };
  const std::int64_t end = position(run.last) + 1;
  const auto close = [&](std::uint64_t number, std::int64_t at) {
    if (const auto timer = open.find(number); timer != open.end()) {
      timers[timer->second].ended_by = at;
      open.erase(timer);
    }
  };
  run_file::FrameReader frames(run.file);
  for (const auto& [number, timer] : frames.after(RecordId{static_cast<std::uint64_t>(run.first) - 1}).state.timers) {
    open[number] = timers.size();
    timers.push_back({timer, -1, end});
  }
  const std::vector<TimerChange> changes = run.file.timer_changes(run.first, next(run.last));
  auto change = changes.begin();
  for_each_event(run, [&](const run_file::Event& event) {
    const Record& record = event.record;
    const std::int64_t at = position(record.id);
    if (record.kind == RecordKind::timer_fired) close(static_cast<std::uint64_t>(record.c), at);
    if (record.kind == RecordKind::crashed) {
      for (std::size_t i = 0; i < timers.size(); ++i)
        if (timers[i].ended_by == end && timers[i].pending.node == record.node) timers[i].ended_by = at;
    }
    for (; change != changes.end() && change->event == record.id; ++change) {
      if (change->replaces) close(*change->replaces, at);
      if (!change->due) {
        close(change->number, at);
      } else if (const auto known = open.find(change->number); known != open.end()) {
        timers[known->second].pending.due = *change->due;  // the clock's drift has changed
      } else {
        open[change->number] = timers.size();
        timers.push_back({{change->node, change->name, record.time, *change->due}, at, end});
      }
    }
  });
  Json json = Json::array();
  for (const auto& [pending, set_by, ended_by] : timers)
    json.push_back({index(pending.node), run.file.name(pending.name), pending.set_at.nanoseconds(),
                    pending.due.nanoseconds(), set_by, ended_by});
  return json;
}

// How many may vote, as each server knows it: [event, node, members].
Json members_json(const run_file::RunFile& file) {
  Json members = Json::array();
  constexpr std::size_t kMost = 10'000;
  for (const run_file::Event& event :
       file.events_of(RecordKind::event, replicated_log::kConfigurationAdopted.id(), RecordId{1}, kMost))
    members.push_back({static_cast<std::uint64_t>(event.record.id), index(event.record.node),
                       std::popcount(static_cast<std::uint64_t>(event.record.c))});
  return members;
}

// Data that moves between shards: [giver, taker, from when, until when].
Json moves_json(const run_file::RunFile& file) {
  Json moves = Json::array();
  if (file.events_of(RecordKind::event, sharding::kMoveOrdered.id(), RecordId{1}, 1).empty()) return moves;
  struct Store {
    ShardMap map{ShardMap::kEnd};
    std::map<std::int64_t, std::size_t> open;  // moves, by their first position
  };
  std::map<std::string, Store> stores;  // by the group that places the data
  file.for_each_of(RecordKind::event, [&](const run_file::Event& event) {
    const Record& record = event.record;
    const bool is_placed = record.name == sharding::kPlaced.id(),
               is_ordered = record.name == sharding::kMoveOrdered.id();
    if (!is_placed && !is_ordered && record.name != sharding::kMoveCancelled.id()) return;
    auto& [map, open] = stores[file.info().nodes.at(index(record.node)).group];
    for (auto move = open.lower_bound(record.a); move != open.end() && move->first < record.b; move = open.erase(move))
      moves[move->second][3] = record.time.nanoseconds();
    if (is_placed) map.believe({record.a, record.b}, record.peer);
    if (!is_ordered) return;
    open[record.a] = moves.size();
    moves.push_back(
        {index(map.owner(record.a)), index(record.peer), record.time.nanoseconds(), Instant::max().nanoseconds()});
  });
  return moves;
}

// Every strike of a fault, also from before the part that is exported: it may still be in force.
Json faults_json(const run_file::RunFile& file) {
  Json faults = Json::array();
  for (const RecordKind kind : {RecordKind::fault_began, RecordKind::fault_ended})
    file.for_each_of(kind, [&](const run_file::Event& event) {
      Json whom = Json::object();
      const Description description = event.description();
      for (const auto& [side, name] : description.items()) whom[side].push_back(name);
      const FaultVerb* verb = find_fault_verb(file.name(NameId{static_cast<std::uint32_t>(event.record.a)}));
      std::string text;
      for (const run_file::Note& note : file.notes(event.record.id, event.record.id))
        if (note.who == "fault") text = note.text;
      faults.push_back({{"event", static_cast<std::uint64_t>(event.record.id)},
                        {"time", event.record.time.nanoseconds()},
                        {"began", kind == RecordKind::fault_began},
                        {"id", file.name(event.record.name)},
                        {"verb", file.name(NameId{static_cast<std::uint32_t>(event.record.a)})},
                        {"lasts", verb == nullptr || verb->lasting || verb->takes != nullptr},
                        {"whom", std::move(whom)},
                        {"text", std::move(text)}});
    });
  return faults;
}

Json head_json(const ExportedRun& run, const std::vector<run_file::Note>& told) {
  const run_file::RunFile& file = run.file;
  const run_file::Head& head = file.head();
  Json nodes = Json::array();
  for (const RunInfo::NodeInfo& node : file.info().nodes)
    nodes.push_back({{"name", node.name}, {"group", node.group}, {"kind", node.kind}});
  Json links = Json::array();
  for (const run_file::Link& link : file.links())
    links.push_back({{"from", link.from}, {"to", link.to}, {"what", link.what}});
  Json notes = Json::array();
  for (const run_file::Note& note : told)
    notes.push_back({{"event", static_cast<std::uint64_t>(note.event)},
                     {"time", note.time.nanoseconds()},
                     {"who", note.who},
                     {"tone", tone_text(note.tone)},
                     {"text", note.text}});
  Json violations = Json::array();
  for (const run_file::StoredViolation& violation : file.violations())
    violations.push_back({{"event", static_cast<std::uint64_t>(violation.event)},
                          {"time", violation.time.nanoseconds()},
                          {"invariant", violation.invariant},
                          {"text", violation.text}});
  const auto scenario = run_file::scenario_of(file);
  Json expectations = Json::array();
  if (const auto result = file.result())
    for (const ExpectationFinding& found : result->expectations)
      expectations.push_back(
          {{"claim", found.claim}, {"figure", found.finding.figure}, {"verdict", verdict_text(found.finding.verdict)}});
  return {
      {"title", head.title.empty() ? head.scenario : head.title},
      {"story", head.story},
      {"scenario", head.scenario},
      {"variant", head.variant},
      {"seed", head.seed},
      {"fingerprint", file.fingerprint()},
      {"first", static_cast<std::uint64_t>(run.first)},
      {"count", static_cast<std::uint64_t>(run.last) + 1 - static_cast<std::uint64_t>(run.first)},
      {"begin", run.first == RecordId{1} ? 0 : file.event(run.first)->record.time.nanoseconds()},
      {"end", run.last == file.last() ? file.reached().nanoseconds() : file.event(run.last)->record.time.nanoseconds()},
      {"nodes", std::move(nodes)},
      {"fields", fields_json(file)},
      {"state", state_json(run)},
      {"links", std::move(links)},
      {"layout", scenario ? scenario->show.layout : ""},
      {"hide", scenario ? scenario->show.hide : std::vector<std::string>()},
      {"notes", std::move(notes)},
      {"faults", faults_json(file)},
      {"moves", moves_json(file)},
      {"members", members_json(file)},
      {"violations", std::move(violations)},
      {"result", scenario && run.last == file.last() ? run_file::closing_sentence(file, *scenario) : ""},
      {"expectations", std::move(expectations)}};
}

// Base64 (RFC 4648, section 4) of bytes that come one after the other.
class Base64Output {
 public:
  explicit Base64Output(const TextOutput& out) : out_(out) {}
  void add(std::uint8_t byte) {
    bits_ = bits_ << 8 | byte;
    if (++held_ == 3) write(4);
  }
  void finish() {
    if (held_ > 0) {
      const int characters = held_ + 1;
      bits_ <<= 8 * (3 - held_);
      write(characters);
      text_.append(static_cast<std::size_t>(4 - characters), '=');
    }
    out_(text_);
  }

 private:
  void write(int characters) {
    constexpr std::string_view kAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    constexpr std::size_t kBlock = 1 << 16;
    for (int i = 0; i < characters; ++i) text_ += kAlphabet[bits_ >> (18 - 6 * i) & 63];
    bits_ = 0;
    held_ = 0;
    if (text_.size() < kBlock) return;
    out_(text_);
    text_.clear();
  }

  const TextOutput& out_;
  std::string text_;
  std::uint32_t bits_ = 0;
  int held_ = 0;
};

// The events as numbers of seven bits a byte, the lowest first, an eighth bit where more follow (LEB128); player.html
// reads them. Of each event: what it is, its position in kinds(); how much later than the event before; node and peer,
// from 1; how many events before its cause was, 0 for none; where it took time, how long; its text, from 1, in texts().
class EventWriter {
 public:
  EventWriter(const ExportedRun& run, const std::vector<run_file::Note>& notes, const TextOutput& out)
      : run_(run), file_(run.file), teller_(run.file), out_(out), tells_all_(is_told_whole(run)) {
    if (!tells_all_)
      for (const run_file::Note& note : notes) add_chain(note.event);
  }

  void write() {
    Instant before = file_.event(run_.first) ? file_.event(run_.first)->record.time : Instant::start();
    for_each_event(run_, [&](const run_file::Event& event) {
      const Record& record = event.record;
      add(kind_of(event));
      add(static_cast<std::uint64_t>((record.time - before).nanoseconds()));
      before = record.time;
      add(record.node == kNoNode ? 0 : index(record.node) + 1);
      add(record.peer == kNoNode ? 0 : index(record.peer) + 1);
      add(record.cause == kNoCause ? 0
                                   : static_cast<std::uint64_t>(record.id) - static_cast<std::uint64_t>(record.cause));
      if (is_traffic(record.kind)) add(static_cast<std::uint64_t>(record.time.nanoseconds() - record.a));
      add(text_of(event));
    });
    out_.finish();
  }

  // [kind, name, look, whether it refuses or tells of a failure, why it was lost]; empty where it is no message.
  const Json& kinds() const { return kinds_; }
  const Json& texts() const { return texts_; }

 private:
  void add_chain(RecordId id) {
    for (std::size_t i = 0; i < kLongestChain && id != kNoCause && told_.insert(id).second; ++i) {
      const auto event = file_.event(id);
      if (!event) return;
      id = event->record.cause;
    }
  }

  void add(std::uint64_t number) {
    constexpr std::uint64_t kMore = 128;
    for (; number >= kMore; number /= kMore) out_.add(static_cast<std::uint8_t>(number % kMore + kMore));
    out_.add(static_cast<std::uint8_t>(number));
  }

  std::size_t kind_of(const run_file::Event& event) {
    const Record& record = event.record;
    const bool is_message = record.kind == RecordKind::delivered || record.kind == RecordKind::dropped;
    MessageLook look{};
    bool refuses = false;
    NameId reason = kNoName;
    if (is_message) {
      std::optional<run_file::Event> asked;
      look = run_file::look_of(event, [&](RecordId id) {
        asked = file_.event(id);
        return asked ? &*asked : nullptr;
      });
      refuses = run_file::is_refusal(event);
      if (record.kind == RecordKind::dropped) reason = NameId{static_cast<std::uint32_t>(record.c)};
    }
    const auto [known, is_new] =
        known_kinds_.try_emplace({record.kind, record.name, look, refuses, reason}, kinds_.size());
    if (is_new) {
      Json kind = {record_kind_text(record.kind), record.name == kNoName ? "" : file_.name(record.name)};
      kind.push_back(is_message ? kMessageLooks[static_cast<std::size_t>(look)] : "");
      kind.push_back(refuses);
      kind.push_back(reason == kNoName ? "" : file_.name(reason));
      kinds_.push_back(std::move(kind));
    }
    return known->second;
  }

  std::size_t text_of(const run_file::Event& event) {
    const Record& record = event.record;
    std::string text;
    if (record.kind == RecordKind::state)
      text = state_text(file_.info(), record.a, ValueType{record.c});
    else if (tells_all_ || told_.contains(record.id))
      text = teller_.tell(event).text;
    else
      return 0;
    const auto [known, is_new] = known_texts_.try_emplace(std::move(text), texts_.size() + 1);
    if (is_new) texts_.push_back(known->first);
    return known->second;
  }

  const ExportedRun& run_;
  const run_file::RunFile& file_;
  run_file::EventTeller teller_;
  Base64Output out_;
  bool tells_all_;
  std::set<RecordId> told_;
  std::map<std::tuple<RecordKind, NameId, MessageLook, bool, NameId>, std::size_t> known_kinds_;
  std::map<std::string, std::size_t> known_texts_;
  Json kinds_ = Json::array(), texts_ = Json::array();
};

}  // namespace

void write_html(const ExportedRun& run, const TextOutput& out) {
  const std::string_view page = kPlayerPage;
  const std::size_t events_place = page.find(kEventsPlace), head_place = page.find(kHeadPlace);
  const std::vector<run_file::Note> notes = run.file.notes(run.first, run.last);
  out(page.substr(0, events_place));
  EventWriter events(run, notes, out);
  events.write();
  out(page.substr(events_place + kEventsPlace.size(), head_place - events_place - kEventsPlace.size()));
  Json head = head_json(run, notes);
  head["kinds"] = events.kinds();
  head["texts"] = events.texts();
  head["timers"] = is_told_whole(run) ? timers_json(run) : Json::array();
  out(for_script(head));
  out(page.substr(head_place + kHeadPlace.size()));
}

}  // namespace orrery
