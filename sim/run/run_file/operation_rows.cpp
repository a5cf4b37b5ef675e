#include "run/run_file/operation_rows.h"

#include <limits>
#include <optional>

namespace orrery::run_file {

OperationRows::OperationRows(Database& database) : rows_(database, "operations", 11) {}

void OperationRows::finish() {
  for (const auto& [key, open] : open_) write(open, nullptr, "open");
}

void OperationRows::follow(const Record& record) {
  switch (record.kind) {
    case RecordKind::invoked: open_[{record.node, record.as<records::OfOperation>().operation}] = record; return;
    case RecordKind::ok: return end(record, "ok");
    case RecordKind::failed: return end(record, "failed");
    case RecordKind::info: return end(record, "info");
    case RecordKind::crashed: {
      // For whoever reads the history a crash ends them as `info` does.
      const auto first = open_.lower_bound({record.node, std::numeric_limits<std::int64_t>::min()});
      auto last = first;
      for (; last != open_.end() && last->first.first == record.node; ++last) write(last->second, &record, "info");
      open_.erase(first, last);
      return;
    }
    default: return;
  }
}

void OperationRows::end(const Record& record, std::string_view outcome) {
  const auto open = open_.find({record.node, record.as<records::OfOperation>().operation});
  if (open == open_.end()) return;
  write(open->second, &record, outcome);
  open_.erase(open);
}

void OperationRows::write(const Record& begun, const Record* ended, std::string_view outcome) {
  std::optional<std::int64_t> end, took, result;
  if (ended != nullptr) {
    end = static_cast<std::int64_t>(ended->id);
    took = (ended->time - begun.time).nanoseconds();
    if (ended->kind == RecordKind::ok) result = ended->as<records::Completed>().value;
  }
  const auto [target, operation, key, value] = begun.as<records::Invoked>();
  rows_.add(static_cast<std::int64_t>(begun.id)).add(end).add(std::int64_t{index(begun.node)}).add(operation);
  rows_.add(static_cast<std::int64_t>(begun.name)).add(key).add(value).add(begun.time.nanoseconds());
  rows_.add(took).add(outcome).add(result);
}

}  // namespace orrery::run_file
