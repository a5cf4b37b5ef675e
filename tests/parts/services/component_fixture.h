// A fake Context for a component that the test calls directly, without a node around it.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <catch2/catch.hpp>

#include "support/fake_context.h"

namespace orrery::test {

using SettingTexts = std::initializer_list<std::pair<std::string_view, std::string_view>>;

template <Message M>
struct Outgoing {
  NodeId to;
  M message;
  Transport transport;
};

template <Message M>
Envelope envelope_of(NodeId from, const M& message) {
  return Envelope(from, message_type<M>, &message);
}

struct ComponentFixture {
  // The nodes below it are the test's to assign.
  static constexpr NodeId kOwnNode{15};

  // Removes the messages of this type that were sent, and returns them in order.
  template <Message M>
  std::vector<Outgoing<M>> take_sent() {
    std::vector<Outgoing<M>> messages;
    std::erase_if(ctx.effects, [&](const Effect& effect) {
      const Sent* sent = std::get_if<Sent>(&effect);
      if (sent == nullptr || sent->payload.type().name != M::name) return false;
      messages.push_back({sent->to, *static_cast<const M*>(sent->payload.data()), sent->transport});
      return true;
    });
    return messages;
  }
  template <Message M>
  Outgoing<M> take_one() {
    const std::vector<Outgoing<M>> messages = take_sent<M>();
    REQUIRE(messages.size() == 1);
    return messages.front();
  }

  // Advances the clock to the earliest timer and removes it. The test passes it to the component.
  TimerId expire_timer() {
    REQUIRE_FALSE(ctx.timers.empty());
    const FakeContext::PendingTimer timer = std::ranges::min(ctx.timers, {}, &FakeContext::PendingTimer::due);
    run.now = std::max(run.now, timer.due);
    ctx.remove(timer.id);
    return timer.id;
  }

  std::vector<Record> records(RecordKind kind) const {
    std::vector<Record> found;
    std::ranges::copy_if(run.records, std::back_inserter(found), [&](const Record& one) { return one.kind == kind; });
    return found;
  }
  std::vector<Record> events(Name event) const {
    std::vector<Record> found = records(RecordKind::event);
    std::erase_if(found, [&](const Record& one) { return one.name != event.id(); });
    return found;
  }

  FakeRun run{std::vector<std::string>(index(kOwnNode) + 1, "node")};
  FakeContext ctx{run, kOwnNode};
};

}  // namespace orrery::test
