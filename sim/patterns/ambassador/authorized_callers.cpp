#include "patterns/ambassador/authorized_callers.h"

#include <fmt/format.h>

#include "parts/calls/ambassador_events.h"
#include "patterns/ambassador/connection_events.h"

namespace orrery {

using namespace ambassador;

AuthorizedCallers::AuthorizedCallers(std::vector<NodeId> proxies, std::optional<std::set<NodeId>> authorized)
    : proxies_(std::move(proxies)), authorized_(std::move(authorized)), authenticated_(proxies_.size()) {}

std::string AuthorizedCallers::claim() const {
  return "An ambassador with strict peer authentication or an authorization policy accepts no expired certificate, "
         "and forwards only requests of callers that are authenticated and authorized";
}

void AuthorizedCallers::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (const auto issued = kCertificateIssued.in(record)) expiries_[record.node] = issued->expiry;
    if (const auto position = proxies_.position(record.node)) read(record, *position);
  }
}

void AuthorizedCallers::read(const Record& record, std::size_t position) {
  std::set<NodeId>& authenticated = authenticated_[position];
  if (record.kind == RecordKind::crashed) authenticated.clear();
  if (record.kind != RecordKind::event) return;
  const auto report = [&](std::string_view action, NodeId caller, std::string_view problem) {
    violate(record, fmt::format("{} {} {}, {}", proxies_.name(position), action, proxies_.name(caller), problem));
  };
  if (record.name == kAccepted.id()) {
    exercise();
  } else if (const auto verified = kPeerAuthenticated.in(record)) {
    authenticated.insert(verified->caller);
    const auto expiry = expiries_.find(verified->caller);
    if (expiry != expiries_.end() && expiry->second <= verified->clock)
      report("accepts the certificate of", verified->caller, "which has expired");
  } else if (const auto forwarded = kForwarded.in(record)) {
    if (!authenticated.contains(forwarded->caller))
      report("forwards a request of", forwarded->caller, "which has presented no certificate");
    else if (authorized_ && !authorized_->contains(forwarded->caller))
      report("forwards a request of", forwarded->caller, "which is not authorized");
  }
}

}  // namespace orrery
