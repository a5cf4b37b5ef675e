#include "parts/program/checks/ordered_delivery.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "parts/kit/client_records.h"

namespace orrery {

namespace {

std::pair<std::int64_t, std::int64_t> key_and_value(const Record& invoked) {
  const auto put = invoked.as<records::Invoked>();
  return {put.key, put.value};
}

}  // namespace

void OrderedDelivery::on_invoked(const Record& invoked) {
  if (invoked.name == client_history::kPut.id()) publications_.emplace(key_and_value(invoked), Publication{invoked});
}

void OrderedDelivery::on_success(const Record& invoked, const Record& ok) {
  if (invoked.name != client_history::kPut.id()) return;
  publications_.at(key_and_value(invoked)).ok = ok;
  acknowledged_.push_back(invoked);
}

void OrderedDelivery::on_backend(const Record& record, std::size_t backend) {
  Subscriber& subscriber = subscribers_[backend];
  if (record.kind == RecordKind::crashed) subscriber.up_since = Instant::max();
  if (record.kind == RecordKind::started || record.kind == RecordKind::restarted) subscriber.up_since = record.time;
  if (const auto update = history_.follow(record); update.kind == CommitHistory::Update::audited)
    subscriber.writes.emplace_back(record, update.commit);
}

void OrderedDelivery::on_finish(Instant end) {
  history_.finish();
  for (std::size_t subscriber = 0; subscriber < subscribers_.size(); ++subscriber) judge(subscriber, end);
}

void OrderedDelivery::judge(std::size_t subscriber, Instant end) {
  const std::string& name = backends().name(subscriber);
  std::set<PublicationId> stored;
  std::map<std::int64_t, Record> latest;  // by key: the `invoked` of the stored publication that began last
  for (const auto& [write, number] : subscribers_[subscriber].writes) {
    const Commit& commit = history_.commits()[number];
    if (commit.is_erased()) continue;
    const auto found = publications_.find({commit.entity, commit.value});
    if (found == publications_.end()) {
      violate(write, fmt::format("stored {} under key {}, which no client published", commit.value, commit.entity));
      continue;
    }
    const auto& [invoked, ok] = found->second;
    Record& newest = latest.try_emplace(commit.entity, invoked).first->second;
    if (!stored.insert(found->first).second) {
      violate(write, fmt::format("stored {} twice", operation_text(invoked)));
    } else if (ok.kind == RecordKind::ok && ok.id < newest.id) {
      violate(write, fmt::format("stored {} after the later {}", operation_text(invoked), operation_text(newest)));
    }
    if (invoked.id > newest.id) newest = invoked;
  }
  for (const Record& invoked : acknowledged_) {
    const Record& ok = publications_.at(key_and_value(invoked)).ok;
    const bool is_stored = stored.contains(key_and_value(invoked));
    const Instant since = std::max(ok.time, subscribers_[subscriber].up_since);
    if (!is_stored && (since > end || end - since < kGrace)) continue;
    exercise();
    if (!is_stored)
      violate(ok, fmt::format("{} was acknowledged, but {} has not stored it by the end of the run",
                              operation_text(invoked), name));
  }
}

}  // namespace orrery
