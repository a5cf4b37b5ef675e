#include "program/checks/ordered_delivery.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "kit/client_records.h"
#include "services/protocol/store_events.h"
#include "services/server/data_audit.h"

namespace orrery {

void OrderedDelivery::on_invoked(const Record& invoked) {
  if (invoked.name == client_history::kPut.id())
    publications_.emplace(std::pair(invoked.b, invoked.c), Publication{invoked});
}

void OrderedDelivery::on_success(const Record& invoked, const Record& ok) {
  if (invoked.name != client_history::kPut.id()) return;
  publications_.at({invoked.b, invoked.c}).ok = ok;
  acknowledged_.push_back(invoked);
}

void OrderedDelivery::on_backend(const Record& record, std::size_t backend) {
  Subscriber& subscriber = subscribers_[backend];
  if (record.kind == RecordKind::crashed) subscriber.up_since = Instant::max();
  if (record.kind == RecordKind::started || record.kind == RecordKind::restarted) {
    subscriber.up_since = record.time;
    subscriber.log_before_crash = std::exchange(subscriber.log, {});
  }
  if (record.kind != RecordKind::event) return;
  if (record.name == service::kValueStored.id()) subscriber.log.push_back(record);
  if (record.name == store::kRecalled.id()) {
    subscriber.log = std::exchange(subscriber.log_before_crash, {});
    subscriber.log.resize(std::min(subscriber.log.size(), static_cast<std::size_t>(record.a)));
  }
}

void OrderedDelivery::on_finish(Instant end) {
  for (std::size_t subscriber = 0; subscriber < subscribers_.size(); ++subscriber) judge(subscriber, end);
}

void OrderedDelivery::judge(std::size_t subscriber, Instant end) {
  const std::string& name = backends().name(subscriber);
  std::set<PublicationId> stored;
  std::map<std::int64_t, Record> latest;  // by key: the `invoked` of the stored publication that began last
  for (const Record& write : subscribers_[subscriber].log) {
    const auto found = publications_.find({write.a, write.c});
    if (found == publications_.end()) {
      violate(write, fmt::format("stored {} under key {}, which no client published", write.c, write.a));
      continue;
    }
    const auto& [invoked, ok] = found->second;
    Record& newest = latest.try_emplace(write.a, invoked).first->second;
    if (!stored.insert(found->first).second) {
      violate(write, fmt::format("stored {} twice", operation_text(invoked)));
    } else if (ok.kind == RecordKind::ok && ok.id < newest.id) {
      violate(write, fmt::format("stored {} after the later {}", operation_text(invoked), operation_text(newest)));
    }
    if (invoked.id > newest.id) newest = invoked;
  }
  for (const Record& invoked : acknowledged_) {
    const Record& ok = publications_.at({invoked.b, invoked.c}).ok;
    const bool is_stored = stored.contains({invoked.b, invoked.c});
    const Instant since = std::max(ok.time, subscribers_[subscriber].up_since);
    if (!is_stored && (since > end || end - since < kGrace)) continue;
    exercise();
    if (!is_stored)
      violate(ok, fmt::format("{} was acknowledged, but {} has not stored it by the end of the run",
                              operation_text(invoked), name));
  }
}

}  // namespace orrery
