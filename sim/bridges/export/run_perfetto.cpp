#include <map>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "bridges/export/run_formats.h"
#include "run/run_file/event_text.h"
#include "run/run_file/frame.h"
#include "run/run_file/instances.h"
#include "run/run_file/json_text.h"
#include "run/run_file/looks.h"
#include "run/state_text.h"

namespace orrery {

namespace {

constexpr Duration kMoment = Duration::nanoseconds(1);

// Trace events have microseconds; fractions are allowed.
std::string micros(Instant time) {
  return fmt::format("{}.{:03}", time.nanoseconds() / 1000, time.nanoseconds() % 1000);
}

std::string json_text(std::string_view text) {
  std::string json;
  run_file::append_json(json, text);
  return terminal_text(json);
}

class TraceWriter {
 public:
  TraceWriter(const ExportedRun& run, const TextOutput& out)
      : run_(run), file_(run.file), out_(out), teller_(run.file) {}

  void write() {
    out_("{\"displayTimeUnit\":\"ns\",\"traceEvents\":[\n");
    const auto& nodes = file_.info().nodes;
    std::size_t tracks = 0;
    for (std::uint32_t i = 0; i < nodes.size(); ++i, ++tracks)
      if (!run_file::is_unused(file_, NodeId{i})) track(i, nodes[i].name, tracks);
    // Under each node a track for each of its fields with words: a role, the state of a breaker.
    if (const auto first = file_.event(run_.first)) now_ = first->record.time;
    run_file::FrameReader frames(file_);
    const run_file::SystemState& before = frames.after(RecordId{static_cast<std::uint64_t>(run_.first) - 1}).state;
    for (std::uint32_t i = 0; i < nodes.size(); ++i)
      for (const Field& field : run_file::fields_of(file_.info(), NodeId{i})) {
        if (field.words.empty() || run_file::is_unused(file_, NodeId{i})) continue;
        Spoken& spoken = spoken_[{NodeId{i}, field.id()}];
        spoken.track = tracks++;
        spoken.since = now_;
        track(spoken.track, fmt::format("{} {}", nodes[i].name, field.text()), i);
        if (const run_file::ShownField* shown = before.nodes[i].field(field.id()))
          spoken.word = state_text(file_.info(), shown->value, shown->type);
      }
    for_each_event(run_, [&](const run_file::Event& event) { follow(event); });
    // The last ones enclose also what happens at the very end.
    for (auto& [of, spoken] : spoken_) say(spoken, {}, now_ + kMoment);
    out_("\n]}\n");
  }

 private:
  // What a field with words says, and since when.
  struct Spoken {
    std::size_t track = 0;
    std::string word;
    Instant since;
  };

  void track(std::size_t id, std::string_view name, std::size_t place) {
    add(fmt::format(R"("ph":"M","name":"thread_name","pid":1,"tid":{},"args":{{"name":{}}})", id, json_text(name)));
    add(fmt::format(R"("ph":"M","name":"thread_sort_index","pid":1,"tid":{},"args":{{"sort_index":{}}})", id, place));
  }

  void say(Spoken& spoken, std::string word, Instant time) {
    if (!spoken.word.empty() && spoken.since < time) slice("state", spoken.track, spoken.since, time, spoken.word);
    spoken.word = std::move(word);
    spoken.since = time;
  }

  void add(const std::string& body) {
    out_(fmt::format("{}{{{}}}", is_first_ ? "" : ",\n", body));
    is_first_ = false;
  }

  void follow(const run_file::Event& event) {
    const Record& record = event.record;
    now_ = record.time;
    switch (record.kind) {
      case RecordKind::delivered: delivered(event); break;
      case RecordKind::crashed:
        for (auto& [of, spoken] : spoken_)
          if (of.first == record.node) say(spoken, {}, now_);
        return instant(event);
      case RecordKind::state: state(record); break;
      case RecordKind::invoked: open_[{record.node, record.as<records::OfOperation>().operation}] = record; break;
      case RecordKind::ok:
      case RecordKind::failed:
      case RecordKind::info: operation(record); break;
      default: instant(event);
    }
  }

  // An arrow binds to the slice that is open at its end.
  void delivered(const run_file::Event& event) {
    const Record& record = event.record;
    const Instant sent = record.as<records::Traffic>().began;
    const std::string_view name = file_.name(record.name);
    if (is_new_moment(record.peer, sent)) moment(record.peer, sent, fmt::format("sends {}", name));
    arrow('s', record, record.peer, sent);
    is_new_moment(record.node, record.time);
    moment(record.node, record.time, teller_.tell(event).text);
    arrow('f', record, record.node, record.time);
  }

  void arrow(char phase, const Record& record, NodeId node, Instant time) {
    add(fmt::format(R"("ph":"{}",{}"cat":"message","name":{},"id":{},"pid":1,"tid":{},"ts":{})", phase,
                    phase == 'f' ? R"("bp":"e",)" : "", json_text(file_.name(record.name)),
                    static_cast<std::uint64_t>(record.id), index(node), micros(time)));
  }

  // The shortest slice, so that none reaches into the next. What a node does at one instant is one, or within one.
  void moment(NodeId node, Instant time, std::string_view text) {
    slice("message", index(node), time, time + kMoment, text);
  }

  bool is_new_moment(NodeId node, Instant time) { return moments_.insert({node, time}).second; }

  void slice(std::string_view category, std::size_t track, Instant begin, Instant end, std::string_view text) {
    add(fmt::format(R"("ph":"X","cat":"{}","name":{},"pid":1,"tid":{},"ts":{},"dur":{})", category, json_text(text),
                    track, micros(begin), micros(Instant::at(end - begin))));
  }

  void instant(const run_file::Event& event) {
    const Record& record = event.record;
    const bool is_global = record.node == kNoNode;
    add(fmt::format(R"("ph":"i","name":{},"pid":1,"tid":{},"ts":{},"s":"{}")", json_text(teller_.tell(event).text),
                    is_global ? 0 : index(record.node), micros(record.time), is_global ? "g" : "t"));
  }

  void state(const Record& record) {
    const auto [value, previous, type] = record.as<records::State>();
    if (const auto spoken = spoken_.find({record.node, record.name}); spoken != spoken_.end())
      say(spoken->second, state_text(file_.info(), value, type), record.time);
    else if (type == ValueType::integer)
      add(fmt::format(R"("ph":"C","name":{},"pid":1,"tid":{},"ts":{},"args":{{"value":{}}})",
                      json_text(fmt::format("{} {}", file_.node_name(record.node), file_.name(record.name))),
                      index(record.node), micros(record.time), value));
  }

  void operation(const Record& record) {
    const auto begun = open_.find({record.node, record.as<records::OfOperation>().operation});
    if (begun == open_.end()) return;
    const Record& first = begun->second;
    // Operations of one client overlap, so they are asynchronous slices. Perfetto groups those by name, not by thread.
    const std::string name = fmt::format("{} {}", file_.node_name(record.node), file_.name(first.name));
    const std::string slice = fmt::format(R"("cat":"operation","name":{},"id":{},"pid":1,"tid":{})", json_text(name),
                                          static_cast<std::uint64_t>(first.id), index(record.node));
    add(fmt::format(R"("ph":"b",{},"ts":{},"args":{{"key":{},"outcome":"{}"}})", slice, micros(first.time),
                    first.as<records::Invoked>().key, record_kind_text(record.kind)));
    add(fmt::format(R"("ph":"e",{},"ts":{})", slice, micros(record.time)));
    open_.erase(begun);
  }

  const ExportedRun& run_;
  const run_file::RunFile& file_;
  const TextOutput& out_;
  run_file::EventTeller teller_;
  bool is_first_ = true;
  Instant now_;
  std::map<std::pair<NodeId, NameId>, Spoken> spoken_;
  std::set<std::pair<NodeId, Instant>> moments_;
  std::map<std::pair<NodeId, std::int64_t>, Record> open_;
};

}  // namespace

void write_perfetto(const ExportedRun& run, const TextOutput& out) { TraceWriter(run, out).write(); }

}  // namespace orrery
