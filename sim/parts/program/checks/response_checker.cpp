#include "parts/program/checks/response_checker.h"

#include <fmt/format.h>

#include "parts/kit/client_records.h"

namespace orrery {

void ResponseChecker::on_start(const RunInfo& info) {
  clients_.on_start(info);
  backends_.on_start(info);
}

void ResponseChecker::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (const auto backend = backends_.position(record.node)) on_backend(record, *backend);
    if (!clients_.position(record.node)) continue;
    if (record.kind == RecordKind::invoked) {
      open_.insert_or_assign({record.node, record.as<records::Invoked>().operation}, record);
      on_invoked(record);
    } else if (record.kind == RecordKind::ok || record.kind == RecordKind::failed || record.kind == RecordKind::info) {
      const auto ended = open_.extract({record.node, record.as<records::Completed>().operation});
      if (!ended.empty() && record.kind == RecordKind::ok) on_success(ended.mapped(), record);
    }
  }
}

std::string ResponseChecker::operation_text(const Record& invoked) const {
  std::string_view operation = "request";
  for (const Name name : {client_history::kGet, client_history::kPut, client_history::kAdd, kGetVersion})
    if (invoked.name == name.id()) operation = name.text();
  return fmt::format("{}'s {} of key {} (invoked at {})", clients_.name(invoked.node), operation,
                     invoked.as<records::Invoked>().key, to_text(invoked.time));
}

}  // namespace orrery
