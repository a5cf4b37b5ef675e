#include "parts/program/checks/past_versions.h"

#include <utility>

#include <fmt/format.h>

#include "parts/kit/client_records.h"

namespace orrery {

namespace {

bool creates_version(const Record& invoked) {
  return invoked.name == client_history::kPut.id() || invoked.name == client_history::kAdd.id();
}

}  // namespace

void PastVersions::on_invoked(const Record& invoked) {
  if (creates_version(invoked)) ++keys_[invoked.as<records::Invoked>().key].writes_invoked;
}

void PastVersions::on_success(const Record& invoked, const Record& ok) {
  exercise();
  const auto request = invoked.as<records::Invoked>();
  const auto result = ok.as<records::Completed>();
  const auto report = [&](const std::string& reason) {
    violate(ok, fmt::format("{} returned {} as version {}, but {}", operation_text(invoked), result.value,
                            result.version, reason));
  };
  Key& key = keys_[request.key];
  const bool is_write = creates_version(invoked);
  if (invoked.name == kGetVersion.id() && result.version != request.value)
    return report(fmt::format("it asked for version {}", request.value));
  if (result.version < (is_write ? 1 : 0)) return report("the first write of a key is version 1");
  if (result.version == 0 && result.value != 0) return report("version 0 of every key has the value 0");
  if (result.version > key.writes_invoked)
    return report(fmt::format("the number of writes that clients had sent for this key was {}", key.writes_invoked));
  Version& version = key.versions.try_emplace(result.version, Version{invoked, result.value}).first->second;
  if (version.value != result.value)
    return report(fmt::format("{} returned {} as that version", operation_text(version.invoked), version.value));
  if (is_write && std::exchange(version.has_write, true)) report("an earlier write already has that version");
}

}  // namespace orrery
