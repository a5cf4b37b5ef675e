#include "parts/program/checks/stored_values.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/kit/client_records.h"

namespace orrery {

void StoredValues::on_backend(const Record& record, std::size_t) {
  if (const auto write = audited_write(record)) stored_.emplace(std::pair(write->entity, write->version), *write);
}

void StoredValues::on_success(const Record& invoked, const Record& ok) {
  exercise();
  const auto request = invoked.as<records::Invoked>();
  const auto result = ok.as<records::Completed>();
  const bool is_read = invoked.name == client_history::kGet.id();
  if (is_read && result.version == 0 && result.value == 0) return;  // the key before its first write
  const auto report = [&](const std::string& reason) {
    violate(ok, fmt::format("{} returned {} as version {}, but {}", operation_text(invoked), result.value,
                            result.version, reason));
  };
  const auto [first, last] = stored_.equal_range({request.key, result.version});
  if (first == last) return report("no store has written that version");
  const auto same = std::find_if(first, last, [&](const auto& write) { return write.second.value == result.value; });
  if (same == last)
    return report(
        fmt::format("{} wrote {} as that version", backends().name(first->second.store), first->second.value));
  if (is_read) return;
  const bool is_own = invoked.name == client_history::kPut.id()
                          ? result.value == request.value
                          : std::any_of(same, last, [&](const auto& write) { return write.second.made > invoked.id; });
  if (!is_own) report("that version belongs to another write");
}

}  // namespace orrery
