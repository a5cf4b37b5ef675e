#include <catch2/catch.hpp>

#include "patterns/ambassador/ambassador.h"
#include "support/mutant_run.h"

namespace orrery::test {

namespace {

constexpr std::string_view kGuardedService = R"(orrery: 1
title: An authorized caller whose certificate expires, and an unauthorized one
run_for: 2s
system:
  app: { kind: client, arrivals: poisson rate=20/s, calls: { allowed: { timeout: 1s } } }
  allowed:
    kind: ambassador
    tls: { mode: mutual }
    certificate: { ttl: 1s }
    connection_pool: { max_requests_per_connection: 1 }
    calls: { guard: { timeout: 500ms } }
  batch: { kind: client, arrivals: poisson rate=20/s, calls: { other: { timeout: 1s } } }
  other: { kind: ambassador, tls: { mode: mutual }, calls: { guard: { timeout: 500ms } } }
  guard: { kind: ambassador, authorization: { principals: allowed }, calls: { backend: { timeout: 400ms } } }
  backend: { kind: service, service_time: 1ms }
)";

class AuthorizesEveryCaller final : public Ambassador {
 public:
  using Ambassador::Ambassador;

 protected:
  std::optional<Result> deny(Context&, NodeId, const ServiceCall&) const override { return std::nullopt; }
};

class IgnoresCertificateExpiry final : public Ambassador {
 public:
  using Ambassador::Ambassador;

 protected:
  void on_handshake(Context& ctx, NodeId caller, const Handshake& handshake) override {
    Handshake unchecked = handshake;
    if (unchecked.certificate) unchecked.certificate = Certificate();
    Ambassador::on_handshake(ctx, caller, unchecked);
  }
};

}  // namespace

TEST_CASE("authorized-callers catches a proxy that admits an unauthorized caller or an expired certificate") {
  const std::vector<std::string> caught{"authorized-callers"};
  CHECK(broken<Ambassador>("guard", kGuardedService).empty());
  CHECK(broken<AuthorizesEveryCaller>("guard", kGuardedService) == caught);
  CHECK(broken<IgnoresCertificateExpiry>("guard", kGuardedService) == caught);
}

}  // namespace orrery::test
