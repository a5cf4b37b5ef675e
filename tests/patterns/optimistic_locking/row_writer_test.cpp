// A row with a version, and writers that take turns at it whether they like it or not.
#include "patterns/optimistic_locking/row_writer.h"

#include <catch2/catch.hpp>

#include "parts/clients/client_events.h"
#include "parts/data/key_value.h"
#include "support/fake_context.h"

using namespace orrery;
using orrery::test::FakeNode;
using orrery::test::FakeRun;

namespace {

constexpr NodeId kRow{0}, kWriter{1};
using Texts = std::initializer_list<std::pair<std::string_view, std::string_view>>;

ParameterValues writer_values(Texts policies) {
  ParameterValues values(RowWriter::parameters);
  values.add_call({"row", ParameterValues(call_policies, policies)});
  return values;
}

struct WriterFixture {
  explicit WriterFixture(Texts policies)
      : run({"row-1", "writer-1", "writer-2"}),
        node(run, kWriter, [values = writer_values(policies)] { return RowWriter::make(values); }) {
    node.ctx.groups["row"] = {kRow};
    node.start();
  }
  ServiceCall sent() const {
    const auto all = node.sent<ServiceCall>();
    ORRERY_CHECK(all.size() == 1, "one call to be sent");
    return all[0].second;
  }
  void answer(const ServiceCall& call, const Result& result) { node.receive(kRow, ServiceAnswer{call.from, result}); }
  void conflict() {
    answer(sent(), {AnswerStatus::ok, 0, 3});
    answer(sent(), {AnswerStatus::conflict, 0, 4});
  }
  std::optional<RecordKind> outcome() const {
    for (const Record& record : run.records)
      if (record.kind == RecordKind::ok || record.kind == RecordKind::failed || record.kind == RecordKind::info)
        return record.kind;
    return std::nullopt;
  }
  FakeRun run;
  FakeNode node;
};

}  // namespace

TEST_CASE("a writer writes the version that it has read, and begins anew after a conflict and a pause") {
  WriterFixture writer({{"timeout", "1s"}, {"retry.max_attempts", "3"}, {"retry.backoff", "10ms..10ms"}});
  writer.conflict();
  CHECK(writer.node.sent<ServiceCall>().empty());
  writer.node.fire(client::kPause);
  const ServiceCall read = writer.sent();
  CHECK(read.operation.what == KeyValueStore::kGet);
  writer.answer(read, {AnswerStatus::ok, 0, 4});
  const ServiceCall write = writer.sent();
  CHECK(write.operation.what == KeyValueStore::kPut);
  CHECK(write.operation.expected == 4);
  writer.answer(write, {AnswerStatus::ok, 0, 5});
  CHECK(writer.outcome() == RecordKind::ok);
}

TEST_CASE("an answer to an earlier attempt is no answer") {
  WriterFixture writer({{"timeout", "1s"}, {"retry.max_attempts", "3"}, {"retry.backoff", "10ms..10ms"}});
  const ServiceCall first_read = writer.sent();
  writer.answer(first_read, {AnswerStatus::ok, 0, 3});
  const ServiceCall first_write = writer.sent();
  writer.answer(first_write, {AnswerStatus::conflict, 0, 4});
  writer.answer(first_write, {AnswerStatus::ok, 0, 4});
  CHECK_FALSE(writer.outcome());
  writer.node.fire(client::kPause);
  writer.sent();
  writer.answer(first_read, {AnswerStatus::ok, 0, 9});
  CHECK(writer.node.sent<ServiceCall>().empty());
}

TEST_CASE("a writer that has used its attempts up fails, or does not know where a write was never answered") {
  WriterFixture refused({{"timeout", "1s"}});
  refused.conflict();
  CHECK(refused.outcome() == RecordKind::failed);

  WriterFixture unheard({{"timeout", "1s"}});
  unheard.answer(unheard.sent(), {AnswerStatus::ok});
  unheard.node.fire(client::kTimeout);
  CHECK(unheard.outcome() == RecordKind::info);
}

TEST_CASE("a row-writer has one call, with the policies that it can carry out") {
  CHECK(RowWriter::contradiction(writer_values({{"timeout", "1s"}})).empty());
  CHECK(RowWriter::contradiction(writer_values({{"timeout", "1s"}, {"deadline", "2s"}})) ==
        "a row-writer does not support 'deadline': its policies are retry and timeout");
  CHECK(RowWriter::contradiction(ParameterValues(RowWriter::parameters)) ==
        "a row-writer calls one store, found none: name it with calls: { GROUP: { timeout: ... } }");
}
