// The invariant no-lost-writes holds for each inbox and start position, and catches a consumer that stops receiving.
#include <algorithm>
#include <string>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "parts/consumer/consumer.h"
#include "parts/consumer/reader_inbox.h"
#include "patterns/event_sourcing/event_handler.h"
#include "patterns/publish_subscribe/cloud_pubsub/lease_inbox.h"
#include "patterns/publish_subscribe/kafka/group_inbox.h"
#include "support/mutant_run.h"

namespace orrery::test {

namespace {

template <class OwnInbox>
struct OnOwnBroker : Consumer {
  explicit OnOwnBroker(const ParameterValues& values) : Consumer(values, make_inbox<OwnInbox>) {}
};

struct OnOtherSource : Consumer {
  explicit OnOtherSource(const ParameterValues& values) : Consumer(values, make_reader_inbox) {}
};

// The time lies between two writes, so the consumer has no event in progress.
template <class Correct>
struct StopsReceiving final : Correct {
  using Correct::Correct;
  void on_message(Context& ctx, const Envelope& envelope) override {
    if (ctx.clock().since_start() < Duration::milliseconds(2100)) Correct::on_message(ctx, envelope);
  }
};

constexpr std::string_view kFromBroker = R"(
  shop: { kind: publisher, publishes_to: source, arrivals: constant rate=5/s }
  source: { kind: broker, initial_delay: 100ms })";
constexpr std::string_view kFromTopic = R"(
  shop: { kind: publisher, publishes_to: source, arrivals: constant rate=5/s }
  source: { kind: topic })";
constexpr std::string_view kFromEventStore = R"(
  user: { kind: client, operation: deposit, value: 1, arrivals: constant rate=5/s, calls: { bank: { timeout: 1s } } }
  bank: { kind: command-handler, store: source }
  source: { kind: event-store })";

std::string system_with_reader(std::string_view source, std::string_view reader) {
  return fmt::format(
      "orrery: 1\ntitle: One reader\nrun_for: 8s\nsystem:{}\n"
      "  reader: {{ subscribes_to: source, service_time: 1ms, {} }}\n",
      source, reader);
}

template <class Reader>
std::string state_with(const std::string& text) {
  const RunResult result = mutant_result<Reader>("reader", text);
  const auto finding = std::ranges::find(result.invariants, "no-lost-writes", &InvariantFinding::name);
  return std::string(finding == result.invariants.end() ? "absent" : finding->state_text());
}

template <class Correct>
void check_stall(std::string_view source, const std::string& reader) {
  const std::string text = system_with_reader(source, reader);
  INFO(text);
  CHECK(state_with<Correct>(text) == "held");
  CHECK(state_with<StopsReceiving<Correct>>(text) == "violated");
}

}  // namespace

TEST_CASE("no-lost-writes catches a consumer of any source that stops receiving") {
  for (const std::string start : {"start_from: earliest", "start_from: latest"}) {
    check_stall<OnOwnBroker<GroupInbox>>(kFromBroker, "kind: consumer, " + start);
    check_stall<OnOtherSource>(kFromEventStore, "kind: consumer, " + start);
    check_stall<EventHandler>(kFromEventStore, "kind: event-handler, " + start);
    check_stall<EventHandler>(kFromBroker, "kind: event-handler, " + start);
  }
  check_stall<OnOwnBroker<LeaseInbox>>(kFromTopic, "kind: subscriber");
  check_stall<OnOwnBroker<LeaseInbox>>(kFromTopic, "kind: subscriber, ordering: true");
  check_stall<OnOwnBroker<GroupInbox>>(kFromBroker, "kind: consumer, commit: before");
  // A consumer that can fail is judged once it has been idle for longer than a backoff.
  check_stall<OnOwnBroker<LeaseInbox>>(kFromTopic, "kind: subscriber, poison_key: 1000000");
}

}  // namespace orrery::test
