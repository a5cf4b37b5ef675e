#include "models/event_filter.h"

#include <algorithm>
#include <map>

#include "patterns/registry.h"
#include "run/run_file/run_file.h"
#include "run/run_file/sqlite.h"
#include "view/event_prose.h"

namespace orrery::gui {

namespace {

// So many events are looked at before it is told what was found.
constexpr std::uint64_t kStep = 20'000;

std::string lower(std::string_view text) {
  std::string out(text);
  for (char& c : out)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  return out;
}

class Matcher {
 public:
  Matcher(const run_file::RunFile& file, const EventFilter& filter)
      : file_(file), filter_(filter), needle_(lower(filter.text)) {
    for (const RunInfo::NodeInfo& node : file.info().nodes) nodes_.push_back(has(lower(node.name), needle_));
  }

  std::vector<RecordId> find(RecordId first, std::size_t count) {
    std::map<RecordId, bool> narrated;  // true if a sentence has the text
    for (const run_file::Note& note : file_.notes(first, RecordId{static_cast<std::uint64_t>(first) + count - 1}))
      narrated[note.event] |= has(lower(note.text), needle_);
    std::vector<RecordId> found;
    for (const run_file::Event& event : file_.events(first, count)) {
      const Record& record = event.record;
      const auto note = narrated.find(record.id);
      if ((filter_.node && record.node != filter_.node && record.peer != filter_.node) ||
          (!filter_.kinds.empty() && std::ranges::count(filter_.kinds, record.kind) == 0) ||
          (filter_.name != kNoName && record.name != filter_.name) || (filter_.storyOnly && note == narrated.end()))
        continue;
      if (needle_.empty() || (note != narrated.end() && note->second) || hasText(event)) found.push_back(record.id);
    }
    return found;
  }

 private:
  static bool has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

  bool hasText(const run_file::Event& event) {
    const Record& record = event.record;
    const auto state = record.as<records::State>();
    const bool setsName = record.kind == RecordKind::state && state.type == ValueType::name;
    return hasText(record.node) || hasText(record.peer) || hasText(record.name) ||
           (setsName && hasText(NameId{static_cast<std::uint32_t>(state.value)})) ||
           has(view::spacedName(lower(event.details)), spacedNeedle_);
  }
  bool hasText(NodeId node) const { return node != kNoNode && nodes_[index(node)]; }
  // In the name itself, or in its event's sentence.
  bool hasText(NameId name) {
    const auto [known, isNew] = names_.try_emplace(name, false);
    if (isNew && name != kNoName) {
      const DomainEvent* event = find_event(name);
      known->second = (event != nullptr && has(lower(event->told), needle_)) ||
                      has(view::spacedName(lower(file_.name(name))), spacedNeedle_);
    }
    return known->second;
  }

  const run_file::RunFile& file_;
  const EventFilter& filter_;
  const std::string needle_, spacedNeedle_ = view::spacedName(needle_);
  std::vector<bool> nodes_;
  std::map<NameId, bool> names_;
};

}  // namespace

bool EventFilter::isEmpty() const { return *this == EventFilter(); }

std::vector<std::string> namesOf(const std::string& runFile) {
  std::vector<std::string> names;
  const Database database(runFile, Database::Mode::read);
  Statement rows(database, "SELECT text FROM names WHERE text <> '' ORDER BY text");
  while (rows.step()) names.emplace_back(rows.text(0));
  return names;
}

EventSearch::EventSearch(std::string path) : path_(std::move(path)) {}

void EventSearch::start(const EventFilter& filter, RecordId first, RecordId last) {
  job_.start([this, filter, first, last] { return run(filter, first, last); },
             [this](const QString& error) { emit finished(error); });
}

QString EventSearch::run(const EventFilter& filter, RecordId first, RecordId last) {
  const auto file = run_file::RunFile::open(path_);
  if (!file) return QString::fromStdString(file.error());
  Matcher matcher(*file, filter);
  const auto end = static_cast<std::uint64_t>(last);
  try {
    for (auto from = static_cast<std::uint64_t>(first); from <= end && job_.isWanted(); from += kStep) {
      const std::uint64_t to = std::min(end, from + kStep - 1);
      job_.post(
          [this, events = matcher.find(RecordId{from}, to - from + 1), to] { emit found({events, RecordId{to}}); });
    }
  } catch (const SqliteError& failure) {
    return QString::fromStdString(path_ + ": " + failure.what());
  }
  return {};
}

}  // namespace orrery::gui
