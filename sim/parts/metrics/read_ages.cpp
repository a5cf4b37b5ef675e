#include "parts/metrics/read_ages.h"

#include <algorithm>

#include <boost/pending/disjoint_sets.hpp>

#include "parts/kit/client_records.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/digest.h"

namespace orrery {

namespace {

std::uint64_t knowledge_id(std::int64_t session, std::int64_t key, bool by_reading) {
  return static_cast<std::uint64_t>(Digest().add(session).add(key).add(by_reading ? 1 : 0).value());
}

// The result of these operations is not the state of the key that they name.
bool is_about_other_keys(NameId operation) {
  return operation == client_history::kCreate.id() || operation == store_operations::kGetMany.id() ||
         operation == store_operations::kCount.id();
}

}  // namespace

std::vector<std::uint32_t> histories_of_nodes(const SystemGraph& system) {
  const auto groups = system.groups();
  boost::disjoint_sets_with_storage<> sharing(groups.size());
  const auto join = [&](const GroupSpec& one, const GroupSpec* other) {
    sharing.union_set(static_cast<std::size_t>(&one - groups.data()), static_cast<std::size_t>(other - groups.data()));
  };
  for (const GroupSpec& group : groups) {
    for (const Link& link : group.links)
      if (link.type == LinkType::stores_in || (link.call != nullptr && leads_to_data(*link.to))) join(group, link.to);
    if (is_view(*group.kind))
      for (const GroupSpec* producer : system.producers_for(group)) join(group, producer);
  }
  std::vector<std::uint32_t> histories;
  for (std::size_t i = 0; i < groups.size(); ++i)
    histories.insert(histories.end(), groups[i].nodes.size(), static_cast<std::uint32_t>(sharing.find_set(i)));
  return histories;
}

bool ReadAges::Key::is_newer(const Write& write, const Write& than) const {
  if (than.seen < write.begun) return true;
  return than.begun < write.seen && contradicted < write.seen && than.version < write.version;
}

// Of the writes that were seen earlier, only those with a higher version can be newer.
std::vector<std::size_t> ReadAges::Key::newer_than(std::size_t write) const {
  const Write than = write == kNoWrite ? Write() : writes[write];
  const std::size_t first_later = write == kNoWrite ? 0 : write + 1;
  std::vector<std::size_t> newer;
  for (auto at = versions.rbegin(); at != versions.rend() && at->first > than.version; ++at)
    if (at->second < first_later && at->first == writes[at->second].version && is_newer(writes[at->second], than))
      newer.push_back(at->second);
  std::ranges::sort(newer);
  for (std::size_t later = first_later; later < writes.size(); ++later)
    if (is_newer(writes[later], than)) newer.push_back(later);
  return newer;
}

std::optional<ReadAge> ReadAges::follow(const Record& record) {
  if (record.kind == RecordKind::invoked) begin(record);
  if (!ends_operation(record.kind)) return {};
  const auto ended = open_.take(operation_key(record));
  if (!ended || record.kind != RecordKind::ok) return {};
  ++step_;
  const Open& operation = *ended;
  const std::int64_t version = record.as<records::Completed>().version;
  const auto found = version > 0 ? keys_.try_emplace(operation.key).first : keys_.find(operation.key);
  if (found == keys_.end()) return {};
  Key& key = found->second;
  const bool is_read = operation.name == client_history::kGet.id();
  if (version <= 0) {
    if (!is_read || key.writes.empty() || key.writes.front().seen > operation.begun) return {};
    // A deletion may leave nothing that has a version.
    if (key.deletion != kNoWrite && key.writes[key.deletion].seen < operation.begun)
      if (const ReadAge age = age_of(key, operation, key.deletion); age.versions == 0) return age;
    return age_of(key, operation, kNoWrite);
  }
  const std::size_t write = identify(key, operation, record);
  if (const std::uint64_t id = knowledge_id(operation.session, operation.key, is_read); !known_keys_.contains(id))
    known_keys_.set(id, step_);
  // The step at which a write was seen identifies it. Unlike its index, it grows with time, as PackedMap prefers.
  const PackedMap<4>::Key known{key.writes[write].seen, operation.key, is_read, operation.session};
  if (!known_writes_.find(known)) known_writes_.set(known, {step_});
  if (is_read) return age_of(key, operation, write);
  if (operation.name == store_operations::kDelete.id()) {
    key.writes[write].begun = operation.begun;
    if (key.deletion == kNoWrite || !key.is_newer(key.writes[key.deletion], key.writes[write])) key.deletion = write;
  }
  return {};
}

void ReadAges::begin(const Record& invoked) {
  if (is_about_other_keys(invoked.name)) return;
  const auto ended = sessions_.find(invoked.node);
  const std::int64_t session =
      Digest().add(index(invoked.node)).add(ended == sessions_.end() ? 0 : ended->second).value();
  const auto request = invoked.as<records::Invoked>();
  open_.set(operation_key(invoked), {invoked.time, ++step_, invoked.name, request.key, session});
  if (invoked.name == client_history::kAdd.id()) keys_[request.key].has_updates = true;
  if (invoked.name != client_history::kPut.id()) return;
  keys_[request.key].has_puts = true;
  const auto [begun, count, write] =
      puts_.find({request.value, request.key}).value_or(PackedMap<2, 3>::Value{step_, 0, -1});
  puts_.set({request.value, request.key}, {begun, count + 1, write});
}

std::size_t ReadAges::identify(Key& key, const Open& operation, const Record& ok) {
  const auto result = ok.as<records::Completed>();
  const std::int64_t version = result.version, value = result.value;
  const auto same = std::ranges::equal_range(key.versions, version, {}, [](const auto& one) { return one.first; });
  // Without puts, another value at the same version is a view's wrong sum, and not another write.
  for (const auto& [number, write] : same)
    if (!key.has_puts || key.writes[write].value == value) return write;
  const bool may_be_put = operation.name == client_history::kGet.id() || operation.name == client_history::kPut.id();
  const auto put = may_be_put ? puts_.find({value, operation.key}) : std::nullopt;
  const auto [begun, count, stored] = put.value_or(PackedMap<2, 3>::Value{0, 0, -1});
  const bool is_stored_again = stored >= 0 && count == 1 && !key.has_updates;
  const std::size_t write = is_stored_again ? static_cast<std::size_t>(stored) : key.writes.size();
  if (!is_stored_again) key.writes.push_back({version, value, begun, step_, ok.time});
  if (put) puts_.set({value, operation.key}, {begun, count, static_cast<std::int64_t>(write)});
  key.writes[write].version = std::max(key.writes[write].version, version);
  const auto is_earlier = [&](const auto& one) { return key.writes[one.second].seen < key.writes[write].begun; };
  if (!same.empty() || std::any_of(same.end(), key.versions.end(), is_earlier)) key.contradicted = step_;
  key.versions.insert(same.end(), {version, write});
  return write;
}

ReadAge ReadAges::age_of(const Key& key, const Open& read, std::size_t returned) const {
  ReadAge age{.key = read.key, .age = {}, .began = read.invoked};
  age.is_of_own = knew(read, false, kNoWrite);
  age.is_repeated = knew(read, true, kNoWrite);
  const Write *next = nullptr, *newest = nullptr;
  for (const std::size_t number : key.newer_than(returned)) {
    const Write& write = key.writes[number];
    if (write.seen < read.begun) {
      if (newest == nullptr || !key.is_newer(*newest, write)) newest = &write;
      if (knew(read, false, number)) age.own_version = std::max(age.own_version, write.version);
      if (knew(read, true, number)) age.read_version = std::max(age.read_version, write.version);
    } else if (newest == nullptr || !key.is_newer(*newest, write)) {
      continue;
    }
    ++age.versions;
    if (next == nullptr || key.is_newer(*next, write)) next = &write;
  }
  // A write that nobody had seen when the read began had taken effect when a newer one was seen.
  if (next != nullptr) age.age = read.invoked - (next->seen < read.begun ? next : newest)->seen_at;
  age.misses_own = age.own_version > 0;
  age.goes_back = age.read_version > 0;
  return age;
}

bool ReadAges::knew(const Open& read, bool by_reading, std::size_t write) const {
  if (write != kNoWrite) {
    const auto since = known_writes_.find({keys_.at(read.key).writes[write].seen, read.key, by_reading, read.session});
    return since && since->front() < read.begun;
  }
  const Step* since = known_keys_.find(knowledge_id(read.session, read.key, by_reading));
  return since != nullptr && *since < read.begun;
}

}  // namespace orrery
