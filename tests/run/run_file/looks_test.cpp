#include "run/run_file/looks.h"

#include <map>

#include <catch2/catch.hpp>

#include "parts/calls/breaker/breaker_events.h"
#include "parts/election/election_events.h"

namespace orrery::run_file {

namespace {

constexpr NodeId kOne{0}, kOther{1};

// Messages between two nodes, by the number of their arrival.
struct Messages {
  std::map<std::uint64_t, Event> all;

  void arrives(std::uint64_t id, Name name, NodeId from, std::uint64_t cause = 0, const std::string& details = {}) {
    Event& event = all[id];
    event.record = {.time = {},
                    .id = RecordId{id},
                    .cause = RecordId{cause},
                    .kind = RecordKind::delivered,
                    .node = from == kOne ? kOther : kOne,
                    .name = name.id(),
                    .peer = from};
    event.details = details;
  }
  MessageLook look(std::uint64_t id) {
    return look_of(all.at(id), [this](RecordId asked) {
      const auto found = all.find(static_cast<std::uint64_t>(asked));
      return found == all.end() ? nullptr : &found->second;
    });
  }
};

RunInfo run_of(std::initializer_list<const char*> kinds) {
  RunInfo info;
  for (const char* kind : kinds) info.nodes.push_back({"node", "group", kind, "host"});
  return info;
}

}  // namespace

TEST_CASE("a message looks as it is declared") {
  Messages messages;
  messages.arrives(1, "RequestVote", kOne);
  messages.arrives(2, "RequestVoteReply", kOther, 1);
  messages.arrives(3, "Call", kOne);
  messages.arrives(4, "Answer", kOther, 3);
  messages.arrives(5, "HealthProbe", kOne);
  messages.arrives(6, "a message of another version", kOne);
  CHECK(messages.look(1) == MessageLook::vote);
  CHECK(messages.look(2) == MessageLook::vote_reply);
  CHECK(messages.look(3) == MessageLook::request);
  CHECK(messages.look(4) == MessageLook::reply);
  CHECK(messages.look(5) == MessageLook::keep_alive);
  CHECK(messages.look(6) == MessageLook::request);
}

TEST_CASE("an append without entries is a keep-alive, and so is its reply, but not what that reply leads to") {
  Messages messages;
  messages.arrives(1, "AppendEntries", kOne, 0, R"({"term":1,"entries":2,"commit":1})");
  messages.arrives(2, "AppendEntriesReply", kOther, 1);
  messages.arrives(3, "AppendEntries", kOne, 0, R"({"term":1,"entries":0,"commit":1})");
  messages.arrives(4, "AppendEntriesReply", kOther, 3);
  messages.arrives(5, "Answer", kOne, 4);
  CHECK(messages.look(1) == MessageLook::request);
  CHECK(messages.look(2) == MessageLook::reply);
  CHECK(messages.look(3) == MessageLook::keep_alive);
  CHECK(messages.look(4) == MessageLook::keep_alive);
  CHECK(messages.look(5) == MessageLook::reply);
}

TEST_CASE("a reply that refuses, or tells of a failure, is told from one that does not") {
  Messages messages;
  messages.arrives(1, "RequestVoteReply", kOther, 0, R"({"term":1,"granted":false})");
  messages.arrives(2, "RequestVoteReply", kOther, 0, R"({"term":1,"granted":true})");
  messages.arrives(3, "Answer", kOther, 0, R"({"status":"rejected","full":true})");
  messages.arrives(4, "Answer", kOther, 0, R"({"status":"ok","full":true})");
  messages.arrives(5, "Call", kOther, 0, R"({"status":"rejected"})");
  messages.arrives(6, "RequestVoteReply", kOther, 0, R"({"term":1,"granted":"no"})");
  messages.arrives(7, "RequestVoteReply", kOther, 0, R"({"term":1,"granted":"yes"})");
  for (const auto& [id, event] : messages.all) CHECK(is_refusal(event) == (id == 1 || id == 3 || id == 6));
}

TEST_CASE("`open` refuses only where it is a breaker's") {
  const RunInfo info = run_of({"service", "raft", "a kind of another version"});
  const std::int64_t open = Word{"open"}.value();
  CHECK(standing_of(info, kOne, calls::kBreaker.id(), open) == Standing::refusing);
  CHECK(standing_of(info, kOne, calls::kBreaker.id(), Word{"forced_open"}.value()) == Standing::refusing);
  CHECK(standing_of(info, kOne, calls::kBreaker.id(), Word{"half_open"}.value()) == Standing::undecided);
  CHECK(standing_of(info, kOne, name_id("stream"), open) == Standing::serving);
  CHECK(standing_of(info, kOther, election::kRole.id(), open) == Standing::serving);
  CHECK(standing_of(info, NodeId{2}, calls::kBreaker.id(), open) == Standing::serving);
}

TEST_CASE("the fields with words are those of the run's kinds, each once") {
  std::vector<std::string_view> names;
  for (const Field& field : fields_with_words(run_of({"client", "ambassador", "raft", "service", "raft"})))
    names.push_back(field.text());
  CHECK(names == std::vector<std::string_view>{"breaker", "role"});
}

}  // namespace orrery::run_file
