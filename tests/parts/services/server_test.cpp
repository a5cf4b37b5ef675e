// The rules of the Server role: admission, probes, draining and responses.
#include "parts/server/server.h"

#include <optional>
#include <vector>

#include <catch2/catch.hpp>

#include "parts/protocol/handshake.h"
#include "parts/protocol/health_probe.h"
#include "parts/protocol/service_events.h"
#include "parts/services/component_fixture.h"

namespace orrery::test::server_rules {

using namespace literals;

constexpr NodeId kProxy{1}, kUser{2};
constexpr ReturnAddress kAddress{.number = 71, .slot = 3, .caller = 2};

struct ServerFixture : ComponentFixture {
  template <Message M>
  bool receive(const M& message, NodeId from = kProxy) {
    return server.on_message(
        ctx, envelope_of(from, message), [&](const ServiceCall& call) { admitted.push_back(call.origin.operation); },
        [&](const ServiceCall& call) {
          CHECK(take_sent<ServiceAnswer>().empty());  // the owner is told before the response is sent
          refused.push_back(call.origin.operation);
        });
  }
  void request(OperationNumber operation, NodeId from = kProxy) {
    CHECK(receive(ServiceCall{.from = kAddress, .origin = {kUser, operation}}, from));
  }
  bool passes_probe() {
    receive(HealthProbe{});
    return take_one<HealthReport>().message.is_well;
  }
  // The response to a request that was forwarded and ended so.
  ServiceAnswer forward(Name operation, const CallEnd& end) {
    request(1);
    server.respond(ctx, kProxy, kAddress, {.what = operation}, end);
    CHECK(server.is_idle());
    return take_one<ServiceAnswer>().message;
  }

  Server server;
  std::vector<OperationNumber> admitted, refused;
};

TEST_CASE("a server passes a request to its owner, and responds only when the owner does") {
  ServerFixture node;
  node.request(7);
  CHECK(node.admitted == std::vector<OperationNumber>{7});
  CHECK(node.refused.empty());
  CHECK(node.take_sent<ServiceAnswer>().empty());

  node.server.respond(node.ctx, kProxy, {kAddress, {AnswerStatus::ok, 42}});
  const auto response = node.take_one<ServiceAnswer>();
  CHECK(response.to == kProxy);
  CHECK(response.message.to.number == kAddress.number);
  CHECK(response.message.result.value == 42);
  CHECK(response.transport == Transport::stream);
}

TEST_CASE("a server's responses and refusals have its size and transport") {
  ServerFixture node;
  node.server = Server(MessageSize(4096), Transport::datagram);
  node.request(1);
  node.ctx.is_shutting_down = true;
  node.request(2);
  node.server.respond(node.ctx, kProxy, {kAddress});
  const auto responses = node.take_sent<ServiceAnswer>();
  REQUIRE(responses.size() == 2);
  for (const auto& response : responses) {
    CHECK(response.message.size == 4096);
    CHECK(response.transport == Transport::datagram);
  }
}

TEST_CASE("a server leaves other messages to its owner") {
  ServerFixture node;
  CHECK_FALSE(node.receive(ServiceAnswer{}));
  CHECK(node.ctx.effects.empty());
  CHECK(node.server.is_idle());
}

TEST_CASE("a server answers a health probe itself, and does not count it as a request") {
  ServerFixture node;
  CHECK(node.receive(HealthProbe{9}));
  const auto report = node.take_one<HealthReport>();
  CHECK(report.to == kProxy);
  CHECK(report.message.number == 9);
  CHECK(report.message.is_well);
  CHECK(node.admitted.empty());
  CHECK(node.server.is_idle());
}

TEST_CASE("a server that is slow and has open requests passes health probes") {
  ServerFixture node;
  node.ctx.slowness = 100;
  node.request(1);
  CHECK(node.passes_probe());
}

TEST_CASE("a server accepts a handshake until the client's certificate expires") {
  ServerFixture node;
  const auto accepts = [&](std::optional<Certificate> certificate) {
    CHECK(node.receive(Handshake{.connection = 5, .certificate = certificate}));
    const auto reply = node.take_one<HandshakeReply>();
    CHECK(reply.to == kProxy);
    CHECK(reply.message.connection == 5);
    return reply.message.is_accepted;
  };
  node.run.now = Instant::at(1_s);
  CHECK(accepts(std::nullopt));
  CHECK(accepts(Certificate{Instant::at(1001_ms)}));
  CHECK_FALSE(accepts(Certificate{Instant::at(1_s)}));
}

TEST_CASE("during an outage a server fails requests and probes, and recovers when it ends") {
  ServerFixture node;
  node.ctx.outage_share = 1;
  node.request(7);
  CHECK(node.admitted.empty());
  CHECK(node.refused == std::vector<OperationNumber>{7});
  const auto response = node.take_one<ServiceAnswer>();
  CHECK(response.to == kProxy);
  CHECK(response.message.to.number == kAddress.number);
  CHECK(response.message.result.status == AnswerStatus::failed);
  CHECK_FALSE(response.message.has_effect);
  CHECK(node.server.is_idle());
  CHECK_FALSE(node.passes_probe());

  const std::vector<Record> errors = node.events(service::kErrorAnswered);
  REQUIRE(errors.size() == 1);
  CHECK(errors[0].peer == kProxy);
  CHECK(errors[0].a == 7);
  CHECK(errors[0].b == 1);
  CHECK(errors[0].c == index(kUser));

  node.ctx.outage_share = 0;
  node.request(8);
  CHECK(node.admitted == std::vector<OperationNumber>{8});
  CHECK(node.passes_probe());
}

TEST_CASE("a partial outage fails its share of a server's requests, and probes do not change which") {
  constexpr int kRequests = 1000;
  ServerFixture plain, probed;
  plain.ctx.outage_share = probed.ctx.outage_share = 0.3;
  int failed_probes = 0;
  for (int operation = 0; operation < kRequests; ++operation) {
    for (ServerFixture* node : {&plain, &probed}) {
      node->request(operation);
      node->ctx.effects.clear();
    }
    failed_probes += probed.passes_probe() ? 0 : 1;
  }
  // Four standard deviations of the binomial distribution.
  CHECK(plain.refused.size() == Approx(300).margin(58));
  CHECK(failed_probes == Approx(300).margin(58));
  CHECK(probed.refused == plain.refused);
}

TEST_CASE("a stopping server rejects new requests and fails probes, but finishes what it admitted") {
  ServerFixture node;
  node.request(1);
  node.ctx.is_shutting_down = true;
  node.ctx.outage_share = GENERATE(0.0, 1.0);
  node.request(2);
  CHECK(node.refused == std::vector<OperationNumber>{2});
  CHECK(node.take_one<ServiceAnswer>().message.result.status == AnswerStatus::rejected);
  CHECK(node.events(service::kErrorAnswered).empty());
  CHECK_FALSE(node.passes_probe());
  CHECK_FALSE(node.server.is_idle());

  node.server.respond(node.ctx, kProxy, {kAddress});
  CHECK(node.take_one<ServiceAnswer>().message.result.status == AnswerStatus::ok);
  CHECK(node.server.is_idle());
}

TEST_CASE("a server admits its own node's requests during an outage and a shutdown") {
  ServerFixture node;
  node.ctx.outage_share = 1;
  node.ctx.is_shutting_down = true;
  node.request(1, ServerFixture::kOwnNode);
  CHECK(node.admitted == std::vector<OperationNumber>{1});
}

TEST_CASE("a server has drained when each admitted request is answered or abandoned") {
  ServerFixture node;
  CHECK(node.server.is_idle());
  node.request(1);
  node.request(2);
  node.server.abandon(node.ctx, {});
  CHECK(node.take_sent<ServiceAnswer>().empty());
  CHECK_FALSE(node.server.is_idle());
  node.server.respond(node.ctx, kProxy, {kAddress});
  CHECK(node.server.is_idle());
}

TEST_CASE("a server forwards the result of a success or a conflict unchanged") {
  ServerFixture node;
  const AnswerStatus status = GENERATE(AnswerStatus::ok, AnswerStatus::conflict);
  const ServiceAnswer response =
      node.forward("put", {.is_ok = status == AnswerStatus::ok, .is_full = true, .result = {status, 42, 6}});
  CHECK(response.to.number == kAddress.number);
  CHECK(response.result.status == status);
  CHECK(response.result.value == 42);
  CHECK(response.result.version == 6);
}

TEST_CASE("a server forwards a failure as failed, unless the target answered expired") {
  ServerFixture node;
  const auto status_of = [&](Failure failure, NodeId answered_by) {
    return node.forward("get", {.failure = failure, .answered_by = answered_by}).result.status;
  };
  CHECK(status_of(Failure::timeout, kUser) == AnswerStatus::expired);
  CHECK(status_of(Failure::timeout, kNoNode) == AnswerStatus::failed);
  CHECK(status_of(Failure::overflow, kUser) == AnswerStatus::failed);
}

TEST_CASE("a server's forwarded response says whether a write may have happened") {
  ServerFixture node;
  const CallEnd success{.is_ok = true, .is_full = true, .result = AnswerStatus::ok};
  CHECK(node.forward("put", success).has_effect);
  CHECK_FALSE(node.forward("get", success).has_effect);
  CHECK(node.forward("put", {.may_have_effect = true}).has_effect);
  CHECK_FALSE(node.forward("put", {.may_have_effect = false}).has_effect);
}

TEST_CASE("a server's forwarded response is degraded only if it succeeded with a fallback") {
  ServerFixture node;
  CHECK_FALSE(node.forward("get", {.is_ok = true, .is_full = false, .result = AnswerStatus::ok}).is_full);
  CHECK(node.forward("get", {.is_ok = true, .is_full = true, .result = AnswerStatus::ok}).is_full);
  CHECK(node.forward("get", {.is_ok = false, .is_full = false}).is_full);
}

}  // namespace orrery::test::server_rules
