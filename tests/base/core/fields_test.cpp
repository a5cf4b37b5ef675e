#include <catch2/catch.hpp>

#include "base/core/field_values.h"

namespace orrery {
namespace {

struct Moved {
  NodeId member = kNoNode;
  Duration took = {};
  LogPlace place = {};
  ORRERY_FIELDS(member, took, _, place);
};
constexpr EventOf<Moved> kMoved{"moved", Tone::plain, Weight::detail, "moves {member} to offset {offset}"};

Record record_of(Name name, const Moved& moved) {
  const auto [peer, a, b, c] = moved.words();
  return {{}, {}, {}, RecordKind::event, NodeId{0}, name.id(), static_cast<NodeId>(peer), a, b, c};
}

TEST_CASE("A reader gets the fields that a node has recorded") {
  const Record record = record_of(kMoved, {NodeId{3}, Duration::milliseconds(2), {7, 123'456}});
  CHECK(record.words() == RecordWords{3, 2'000'000, 0, 123'456'007});
  const Moved read = kMoved.in(record).value_or(Moved());
  CHECK(read.member == NodeId{3});
  CHECK(read.took == Duration::milliseconds(2));
  CHECK(read.place == LogPlace{7, 123'456});
  CHECK(kMoved.of(record_of(kMoved, {})).member == kNoNode);
}

TEST_CASE("A Record of another event or kind has none of an event's fields") {
  CHECK_FALSE(kMoved.in(record_of("stayed", {})).has_value());
  Record timer = record_of(kMoved, {});
  timer.kind = RecordKind::timer_fired;
  CHECK_FALSE(kMoved.in(timer).has_value());
}

TEST_CASE("The names and types of fields derive from their declaration") {
  const Record record = record_of(kMoved, {NodeId{3}, Duration::nanoseconds(5), {7, 9}});
  std::string listed;
  for (const FieldValue& field : field_values(fields_of(kMoved), record.words()))
    listed += std::string(field_type_text(field.type)) + " " + std::string(field.name) + "=" +
              std::to_string(field.value) + ";";
  CHECK(listed == "node member=3;duration took=5;place partition=7;place offset=9;");
  CHECK_FALSE(find_field(fields_of(kMoved), "b").has_value());
}

}  // namespace
}  // namespace orrery
