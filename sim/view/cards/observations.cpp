#include "view/cards/observations.h"

#include <algorithm>
#include <charconv>

#include "parts/protocol/service_call.h"
#include "parts/protocol/service_events.h"
#include "patterns/registry.h"
#include "run/run_file/json_text.h"

namespace orrery::scene {

namespace {

// The second number of an observed event, such as its attempt.
struct Detailed {
  std::int64_t detail = 0;
  ORRERY_FIELDS(_, _, detail, _);
};

}  // namespace

std::string_view detail_of(const run_file::Event& event, std::string_view key) {
  return run_file::scalar_in(event.details, key);
}

ObservationReader::ObservationReader(const run_file::RunFile& file, const SystemGraph* system) : file_(file) {
  if (system == nullptr) return;
  for (const GroupSpec& group : system->groups())
    sources_.insert(sources_.end(), group.nodes.size(), group.linked(LinkType::reads));
}

std::span<const Observation> ObservationReader::block(std::uint64_t number) {
  using enum Observation::Type;
  constexpr std::size_t kBlocksMax = 1024;
  if (known_ != file_.last()) blocks_.erase(block_of(std::exchange(known_, file_.last())));
  if (const auto found = blocks_.find(number); found != blocks_.end()) return found->second;
  if (blocks_.size() > kBlocksMax) blocks_.clear();

  const std::uint64_t first = std::max<std::uint64_t>(1, number * kBlockSize);
  std::vector<Observation> found;
  for (const run_file::Event& one : file_.events(RecordId{first}, (number + 1) * kBlockSize - first)) {
    const Record& record = one.record;
    if (index(record.node) >= file_.info().nodes.size()) continue;
    if (record.kind == RecordKind::delivered || record.kind == RecordKind::dropped)
      decode_message(one, found);
    else if (record.kind == RecordKind::event)
      found.push_back(
          {record.id, record.time, event, record.node, record.peer, record.as<Detailed>().detail, record.name});
    else if (record.kind == RecordKind::state && record.name == service::kBusyWorkers.id())
      found.push_back({record.id, record.time, workers, record.node, kNoNode, record.as<records::State>().value,
                       record.name, record.as<records::State>().previous});
  }
  return blocks_[number] = std::move(found);
}

void ObservationReader::decode_message(const run_file::Event& event, std::vector<Observation>& out) const {
  const Record& record = event.record;
  const NodeId from = record.peer, to = record.node;
  if (record.name == ServiceCall::name.id() || record.name == ServiceAnswer::name.id() || from == to ||
      index(from) >= file_.info().nodes.size())
    return;
  const MessageType* type = find_message(record.name);
  std::string_view cargo;
  if (type != nullptr && !type->cargo.empty())
    cargo = detail_of(event, type->cargo);
  else if (reads_from(to, from))
    cargo = detail_of(event, "events");
  // A consumer's polls and acknowledgements run against the flow of events.
  const bool is_request = type == nullptr || type->look == MessageLook::request || type->look == MessageLook::bulk;
  std::int64_t amount = is_request && !reads_from(from, to) ? 1 : 0;
  if (!cargo.empty()) std::from_chars(cargo.data(), cargo.data() + cargo.size(), amount);
  const auto fate = record.kind == RecordKind::dropped ? Observation::Type::lost_message : Observation::Type::message;
  if (amount > 0) out.push_back({record.id, record.time, fate, from, to, amount});
}

bool ObservationReader::reads_from(NodeId consumer, NodeId source) const {
  const GroupSpec* group = index(consumer) < sources_.size() ? sources_[index(consumer)] : nullptr;
  return group != nullptr && !group->nodes.empty() && group->nodes.front() <= source && source <= group->nodes.back();
}

}  // namespace orrery::scene
