#include "parts/data/commit_history.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "parts/data/accounts.h"
#include "parts/data/orders.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"

namespace orrery {

namespace {

// The events that an event store appends to its log.
constexpr std::span<const DomainEvent> kLoggedEvents[] = {accounts::kEvents, orders::kEvents};

constexpr std::uint64_t filter_bit(NameId name) { return std::uint64_t{1} << (static_cast<std::uint32_t>(name) % 64); }

// Every reader asks this of every event, so a Bloom filter rejects most names first.
const DomainEvent* find_logged_event(NameId name) {
  constexpr std::uint64_t kFilter = [] {
    std::uint64_t filter = 0;
    for (const std::span<const DomainEvent> events : kLoggedEvents)
      for (const DomainEvent& event : events) filter |= filter_bit(event.id());
    return filter;
  }();
  if ((kFilter & filter_bit(name)) == 0) return nullptr;
  for (const std::span<const DomainEvent> events : kLoggedEvents)
    for (const DomainEvent& event : events)
      if (event.id() == name) return &event;
  return nullptr;
}

bool is_write_event(NameId name) {
  return name == store::kStored.id() || name == store::kCommitted.id() || find_logged_event(name) != nullptr;
}

Commit commit_made_by(const Record& record, Commit::Form form, std::int64_t entity, std::int64_t version) {
  return {.form = form,
          .store = record.node,
          .name = record.name,
          .entity = entity,
          .version = version,
          .time = record.time,
          .made = record.id};
}

}  // namespace

StoredEvent Commit::event() const {
  ORRERY_CHECK(form == Form::event, "the commit of an event store");
  return {find_logged_event(name)->name, entity, version, value, origin, effect};
}

std::optional<Commit> reported_write(const Record& record) {
  if (record.kind != RecordKind::event || !is_write_event(record.name)) return std::nullopt;
  std::optional<Commit> write;
  if (const auto row = store::kStored.in(record)) {
    write = commit_made_by(record, Commit::Form::row, row->key, 0);
    write->position = row->position;
    write->origin = {row->client, row->client_operation};
  } else if (const auto committed = store::kCommitted.in(record)) {
    write = commit_made_by(record, Commit::Form::replicated, committed->key, committed->version);
    write->origin = {committed->client, committed->operation};
  } else {
    const auto event = record.as<AppendedEvent>();
    write = commit_made_by(record, Commit::Form::event, event.key, event.version);
    write->writer = event.writer;
    write->value = event.value;
  }
  return write;
}

std::optional<Commit> audited_write(const Record& record) {
  const auto stored = store::kValueStored.in(record);
  if (!stored) return std::nullopt;
  Commit write = commit_made_by(record, Commit::Form::row, stored->key, stored->new_version);
  write.value = stored->value;
  return write;
}

std::optional<Commit> WritesWithOrigin::follow(const Record& record) {
  if (std::optional<Commit> write = reported_write(record)) {
    if (write->form != Commit::Form::event) return write;
    event_ = write;
  } else if (const auto effect = service::kEffectApplied.in(record); effect && event_) {
    event_->origin = {effect->client, effect->operation};
    return std::exchange(event_, std::nullopt);
  }
  return std::nullopt;
}

std::vector<Name> CommitHistory::write_and_recovery_events() {
  std::vector<Name> names{store::kStored, store::kCommitted, store::kRecalled, store::kLogRecovered};
  for (const std::span<const DomainEvent> events : kLoggedEvents)
    names.insert(names.end(), events.begin(), events.end());
  return names;
}

void CommitHistory::on_start(std::span<const RunInfo::NodeInfo> nodes) {
  for (std::uint32_t node = 0; node < nodes.size(); ++node) {
    const bool is_first = node == 0 || nodes[node].group != nodes[node - 1].group;
    stores_.push_back({is_first ? NodeId{node} : stores_.back().first_of_group});
  }
}

CommitHistory::Update CommitHistory::follow(const Record& record) {
  if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) return {};
  if (index(record.node) >= stores_.size()) return {};
  Store& own = stores_[index(record.node)];
  if (record.kind == RecordKind::restarted) {
    own.restarted = record.id;
    if (record.as<records::Restarted>().has_disk || log_length(record.node) == 0) return {};
    truncate(own, 0, record.id);
    return {Update::recovered};
  }
  if (is_write_event(record.name))
    if (const std::optional<Commit> write = reported_write(record)) return append(own, *write);
  if (record.name == store::kRecalled.id() || record.name == store::kLogRecovered.id()) {
    truncate(own, static_cast<std::size_t>(record.as<store::StoreRecovered>().events), record.id);
    return {Update::recovered};
  }
  if (own.detailed == own.log.size()) return {};
  if (const std::optional<Commit> audit = audited_write(record)) {
    const std::uint32_t commit = own.log[own.detailed++];
    commits_[commit].value = audit->value;
    return {Update::audited, commit};
  }
  return record.name == service::kEffectApplied.id() ? attribute(own, record) : Update();
}

void CommitHistory::finish() {
  for (Store& one : stores_)
    if (one.restarted != RecordId{}) truncate(one, 0, one.restarted);
}

CommitHistory::Update CommitHistory::append(Store& store, Commit commit) {
  const auto number = static_cast<std::uint32_t>(commits_.size());
  if (commit.form == Commit::Form::replicated) {
    commit.store = store.first_of_group;
    if (find(commit.store, commit.entity, commit.version) != nullptr || is_forgotten(commit.entity, commit.version))
      return {};
  } else {
    if (store.restarted != RecordId{}) truncate(store, 0, store.restarted);
    if (commit.form == Commit::Form::event) commit.position = log_length(commit.store);
    store.log.push_back(number);
  }
  if (index_ == Index::by_entity) add_to_index(commit);
  commits_.push_back(commit);
  return {Update::appended, number};
}

// An event store records the effect directly after the events of one append. A service's effect is not its write.
CommitHistory::Update CommitHistory::attribute(Store& store, const Record& record) {
  const std::uint32_t first = store.log[store.detailed];
  if (commits_[first].form != Commit::Form::event) return {};
  const auto effect = service::kEffectApplied.of(record);
  for (; store.detailed < store.log.size(); ++store.detailed) {
    Commit& commit = commits_[store.log[store.detailed]];
    commit.origin = {effect.client, effect.operation};
    commit.effect = effect.idempotency_key;
  }
  return {Update::attributed, first};
}

// A commit without a version has the next one of its entity.
void CommitHistory::add_to_index(Commit& commit) {
  const Stream stream = stream_of(commit.store, commit.entity);
  commit.ordinal = stream.commits + 1;
  if (commit.version == 0) commit.version = commit.ordinal;
  streams_.set(key_of(commit.store, commit.entity), {std::max(stream.version, commit.version), commit.ordinal});

  const Entity entity = entity_of(commit.entity);
  const bool is_merged = entity.commits > 0 && (entity.is_merged || entity.store != commit.store);
  entities_.set(static_cast<std::uint64_t>(commit.entity), {commit.store, entity.commits + 1, is_merged});
  link_twin(commit, static_cast<std::uint32_t>(commits_.size()));
}

void CommitHistory::link_twin(const Commit& commit, std::uint32_t number) {
  if (std::uint32_t last = index_of(commit.entity, commit.version); last == kNoCommit) {
    first_twins_.set(key_of(kNoNode, commit.entity, commit.version), number);
  } else {
    while (commits_[last].twin != kNoCommit) last = commits_[last].twin;
    commits_[last].twin = number;
  }
}

void CommitHistory::truncate(Store& store, std::size_t length, RecordId cause) {
  store.restarted = {};
  for (; !store.log.empty() && store.forgotten + store.log.size() > length; store.log.pop_back()) {
    Commit& commit = commits_[store.log.back()];
    commit.erased = cause;
    if (index_ == Index::none) continue;
    streams_.set(key_of(commit.store, commit.entity), {commit.version - 1, commit.ordinal - 1});
    --entities_.find(static_cast<std::uint64_t>(commit.entity))->commits;
  }
  store.detailed = std::min(store.detailed, store.log.size());
  if (length >= store.forgotten) return;
  // The only store has lost its disk.
  store.forgotten = 0;
  forgotten_.clear();
  streams_ = {};
  entities_ = {};
}

void CommitHistory::forget(std::uint32_t count) {
  for (const Commit& commit : commits().first(count))
    if (!commit.is_erased()) forgotten_[commit.entity] = commit;
  commits_.erase(commits_.begin(), commits_.begin() + static_cast<std::ptrdiff_t>(count));
  for (Store& store : stores_) {
    const std::size_t freed = std::erase_if(store.log, [&](std::uint32_t number) { return number < count; });
    store.forgotten += static_cast<std::uint32_t>(freed);
    store.detailed -= std::min(store.detailed, freed);
    for (std::uint32_t& number : store.log) number -= count;
  }
  first_twins_ = {};
  for (std::uint32_t number = 0; number < commits_.size(); ++number) {
    commits_[number].twin = kNoCommit;
    link_twin(commits_[number], number);
  }
}

bool CommitHistory::is_forgotten(std::int64_t entity, std::int64_t version) const {
  const auto latest = forgotten_.find(entity);
  return latest != forgotten_.end() && version > 0 && version <= latest->second.version;
}

std::vector<Commit> CommitHistory::log(NodeId store) const {
  std::vector<Commit> kept;
  kept.reserve(stores_[index(store)].log.size());
  for (const std::uint32_t commit : stores_[index(store)].log) kept.push_back(commits_[commit]);
  return kept;
}

const Commit* CommitHistory::find(NodeId store, std::int64_t entity, std::int64_t version) const {
  const std::uint32_t found = index_of(entity, version, store);
  return found != kNoCommit && commits_[found].store == store ? &commits_[found] : nullptr;
}

std::uint32_t CommitHistory::index_of(std::int64_t entity, std::int64_t version, NodeId preferred) const {
  const std::uint32_t* first = first_twins_.find(key_of(kNoNode, entity, version));
  std::uint32_t found = kNoCommit;
  for (std::uint32_t at = first == nullptr ? kNoCommit : *first; at != kNoCommit; at = commits_[at].twin) {
    if (commits_[at].is_erased()) continue;
    if (commits_[at].store == preferred) return at;
    if (found == kNoCommit) found = at;
  }
  return found;
}

CommitHistory::Stream CommitHistory::stream_of(NodeId store, std::int64_t entity) const {
  const Stream* known = streams_.find(key_of(store, entity));
  return known == nullptr ? Stream() : *known;
}

CommitHistory::Entity CommitHistory::entity_of(std::int64_t entity) const {
  const Entity* known = entities_.find(static_cast<std::uint64_t>(entity));
  return known == nullptr ? Entity() : *known;
}

}  // namespace orrery
