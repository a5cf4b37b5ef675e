// Traces of three masters of Redis 7.0.15 while slots move replay to the letter: tests/vectors/sharding/README.md.
#include <map>
#include <sstream>

#include "parts/sharding/key_text.h"
#include "patterns/sharding/redis/redis_slots.h"
#include "support/vectors.h"

namespace orrery::test {

using namespace sharding;
using Json = nlohmann::json;

namespace {

using Command = std::vector<std::string>;

Command words_of(const std::string& text) {
  std::istringstream words(text);
  return {std::istream_iterator<std::string>(words), {}};
}

// One master: its slots, its keys and what a client's connection remembers.
struct Master {
  RedisSlots slots;
  std::map<std::string, std::string> keys = {};
  bool is_asking = false, is_in_transaction = false, has_refused = false;
  std::vector<Command> queued = {};

  std::int64_t count(std::int64_t slot) const {
    return std::count_if(keys.begin(), keys.end(), [&](const auto& key) { return redis_slot(key.first) == slot; });
  }
};

class Cluster {
 public:
  explicit Cluster(const Json& trace) {
    std::vector<std::int32_t> owners(kRedisSlots);
    for (std::size_t slot = 0; slot < owners.size(); ++slot) owners[slot] = static_cast<std::int32_t>(slot % 3);
    for (const auto& [slot, node] : trace["owner"].items()) owners[std::stoul(slot)] = node;
    for (int node = 0; node < 3; ++node)
      masters_.push_back({RedisSlots(node, owners, trace["epoch"], trace["full_coverage"])});
  }

  std::string run(int node, const std::string& text) {
    Master& master = masters_[static_cast<std::size_t>(node)];
    const Command command = words_of(text);
    if (command[0] == "CLUSTER") return configure(master, command);
    if (command[0] == "MIGRATE") return migrate(master, command);
    const std::string reply = answer(master, command);
    if (!master.is_in_transaction && command[0] != "ASKING") master.is_asking = false;
    return reply;
  }

  // The cluster bus is joined until no view changes any more.
  void gossip() {
    for (int quiet = 0; quiet < 2;) {
      const std::vector<std::int64_t> before = views();
      for (std::size_t from = 0; from < masters_.size(); ++from)
        for (std::size_t to = 0; to < masters_.size(); ++to)
          if (from != to) tell(masters_[from].slots.claim(), from, to, false);
      quiet = before == views() ? quiet + 1 : 0;
    }
  }

  Json view(std::int64_t slot) const {
    Json view = Json::array();
    for (const Master& master : masters_)
      view.push_back(master.slots.owner(slot) < 0 ? Json() : Json(master.slots.owner(slot)));
    return view;
  }
  Json counts(std::int64_t slot) const {
    Json counts = Json::array();
    for (const Master& master : masters_) counts.push_back(master.count(slot));
    return counts;
  }
  Json end(std::int64_t slot) const {
    Json open = Json::array(), keys = Json::array();
    for (const Master& master : masters_) {
      const RedisSlots& slots = master.slots;
      open.push_back(slots.migrating_to(slot) >= 0     ? fmt::format("migrating {}", slots.migrating_to(slot))
                     : slots.importing_from(slot) >= 0 ? fmt::format("importing {}", slots.importing_from(slot))
                                                       : "");
      Json here = Json::array();
      for (const auto& [key, value] : master.keys)
        if (redis_slot(key) == slot) here.push_back(key);
      keys.push_back(here);
    }
    return {{"view", view(slot)}, {"open", open}, {"keys", keys}};
  }
  Json epochs() const {
    Json epochs = Json::array();
    for (const Master& master : masters_) epochs.push_back(master.slots.epoch());
    return epochs;
  }

 private:
  std::vector<std::int64_t> views() const {
    std::vector<std::int64_t> views;
    for (const Master& master : masters_) {
      views.push_back(master.slots.epoch());
      for (std::int64_t slot = 0; slot < kRedisSlots; ++slot) views.push_back(master.slots.owner(slot));
    }
    return views;
  }

  void tell(const RedisSlots::Claim& claim, std::size_t from, std::size_t to, bool is_correction) {
    Master& hearer = masters_[to];
    const auto heard = hearer.slots.hear(
        claim, [&](std::int64_t slot) { return hearer.count(slot); }, is_correction);
    for (const std::int64_t slot : heard.lost)
      std::erase_if(hearer.keys, [&](const auto& key) { return redis_slot(key.first) == slot; });
    for (const RedisSlots::Claim& correction : heard.corrections) tell(correction, to, from, true);
  }

  static std::string refused(const SlotRoute& route) {
    switch (route.answer) {
      case SlotAnswer::served: return "";
      case SlotAnswer::moved: return fmt::format("-MOVED {} {}", route.slot, route.node);
      case SlotAnswer::ask: return fmt::format("-ASK {} {}", route.slot, route.node);
      case SlotAnswer::try_again: return "-TRYAGAIN";
      case SlotAnswer::cross_slot: return "-CROSSSLOT";
      case SlotAnswer::unserved: return "-CLUSTERDOWN Hash slot not served";
      case SlotAnswer::down: return "-CLUSTERDOWN The cluster is down";
    }
    return "?";
  }

  static std::vector<std::string> keys_of(const Command& command) {
    std::vector<std::string> keys;
    const std::size_t step = command[0] == "MSET" ? 2 : 1;
    const std::size_t last = command[0] == "SET" ? 2 : command.size();
    if (command[0] != "PING" && command[0] != "ASKING" && command[0] != "MULTI" && command[0] != "EXEC")
      for (std::size_t i = 1; i < last; i += step) keys.push_back(command[i]);
    return keys;
  }

  static SlotRoute route(const Master& master, const std::vector<std::string>& keys, bool is_asking,
                         bool is_migrate = false) {
    std::vector<RedisSlots::Key> asked;
    for (const std::string& key : keys)
      asked.push_back({redis_slot(key), master.keys.contains(key), !asked.empty() && key == keys.front()});
    return master.slots.route(asked, is_asking, is_migrate);
  }

  std::string answer(Master& master, const Command& command) {
    std::vector<std::string> keys = keys_of(command);
    if (command[0] == "EXEC")
      for (const Command& queued : master.queued)
        for (const std::string& key : keys_of(queued)) keys.push_back(key);
    if (const std::string refusal = refused(route(master, keys, master.is_asking)); !refusal.empty()) {
      master.has_refused = true;
      if (command[0] == "EXEC") end_transaction(master);
      return refusal;
    }
    if (!master.is_in_transaction && (command[0] == "EXEC" || command[0] == "DISCARD"))
      return fmt::format("-ERR {} without MULTI", command[0]);
    if (command[0] == "DISCARD") {
      end_transaction(master);
      return "+OK";
    }
    if (command[0] == "MULTI") {
      if (master.is_in_transaction) return "-ERR MULTI calls can not be nested";
      master.is_in_transaction = true;
      master.has_refused = false;
      return "+OK";
    }
    if (command[0] == "EXEC") {
      const std::vector<Command> queued = master.queued;
      const bool is_void = master.has_refused;
      end_transaction(master);
      if (is_void) return "-EXECABORT";
      std::string replies = "*";
      for (const Command& each : queued) replies += " " + carry_out(master, each);
      return replies;
    }
    if (master.is_in_transaction) {
      // What follows a refusal is not kept: the transaction is void already.
      if (!master.has_refused) master.queued.push_back(command);
      return "+QUEUED";
    }
    return carry_out(master, command);
  }

  static void end_transaction(Master& master) {
    master.is_in_transaction = false;
    master.queued.clear();
  }

  static std::string carry_out(Master& master, const Command& command) {
    const std::string& what = command[0];
    const auto value = [&](const std::string& key) {
      return master.keys.contains(key) ? "$" + master.keys.at(key) : std::string("nil");
    };
    if (what == "PING") return "+PONG";
    if (what == "ASKING") {
      master.is_asking = true;
      return "+OK";
    }
    if (what == "GET") return value(command[1]);
    if (what == "SET" || what == "MSET") {
      for (std::size_t i = 1; i < command.size(); i += 2) master.keys[command[i]] = command[i + 1];
      return "+OK";
    }
    if (what == "MGET") {
      std::string values = "*";
      for (std::size_t i = 1; i < command.size(); ++i) values += " " + value(command[i]);
      return values;
    }
    std::size_t found = 0;
    for (std::size_t i = 1; i < command.size(); ++i)
      found += what == "DEL" ? master.keys.erase(command[i]) : master.keys.count(command[i]);
    return fmt::format(":{}", found);
  }

  std::string migrate(Master& source, const Command& command) {
    Master& target = masters_[std::stoul(command[1])];
    bool copies = false, replaces = false;
    std::size_t at = 2;
    for (; command[at] != "KEYS"; ++at) (command[at] == "COPY" ? copies : replaces) = true;
    const std::vector<std::string> named(command.begin() + static_cast<std::ptrdiff_t>(at) + 1, command.end());
    if (const std::string refusal = refused(route(source, named, false, true)); !refusal.empty()) return refusal;
    std::vector<std::pair<std::string, std::string>> sent;
    for (const std::string& key : named)
      if (source.keys.contains(key)) sent.emplace_back(key, source.keys.at(key));
    if (sent.empty()) return "+NOKEY";
    std::string error;
    for (const auto& [key, value] : sent) {
      std::string refusal = refused(route(target, {key}, true));
      if (refusal.empty() && !replaces && target.keys.contains(key))
        refusal = "-BUSYKEY Target key name already exists.";
      if (!refusal.empty()) {
        if (error.empty()) error = "-ERR Target instance replied with error: " + refusal.substr(1);
        continue;
      }
      target.keys[key] = value;
      if (!copies) source.keys.erase(key);
    }
    return error.empty() ? "+OK" : error;
  }

  static std::string configure(Master& master, const Command& command) {
    RedisSlots& slots = master.slots;
    const bool is_set = command[1] == "SETSLOT";
    const std::int64_t slot = std::stoll(command[2]);
    const int node = command.size() > 4 ? std::stoi(command[4]) : 0;
    SlotRefusal refusal = SlotRefusal::none;
    if (command[1] == "ADDSLOTS") refusal = slots.add(slot);
    if (command[1] == "DELSLOTS") refusal = slots.remove(slot);
    if (is_set && command[3] == "MIGRATING") refusal = slots.migrate_to(slot, node);
    if (is_set && command[3] == "IMPORTING") refusal = slots.import_from(slot, node);
    if (is_set && command[3] == "STABLE") slots.close(slot);
    if (is_set && command[3] == "NODE") refusal = slots.assign(slot, node, master.count(slot));
    switch (refusal) {
      case SlotRefusal::none: return "+OK";
      case SlotRefusal::not_owner: return fmt::format("-ERR I'm not the owner of hash slot {}", slot);
      case SlotRefusal::already_owner: return fmt::format("-ERR I'm already the owner of hash slot {}", slot);
      case SlotRefusal::already_unassigned: return fmt::format("-ERR Slot {} is already unassigned", slot);
      case SlotRefusal::already_busy: return fmt::format("-ERR Slot {} is already busy", slot);
      case SlotRefusal::holds_keys:
        return fmt::format(
            "-ERR Can't assign hashslot {} to a different node while I still hold keys for this hash slot.", slot);
    }
    return "?";
  }

  std::vector<Master> masters_;
};

std::string replay_trace(const Json& trace) {
  Cluster cluster(trace);
  int number = 0;
  for (const Json& step : trace["ops"]) {
    ++number;
    const std::string command = step[1];
    Json reply;
    if (command == "GOSSIP") {
      cluster.gossip();
      for (const auto& [slot, seen] : step[2].items())
        reply[slot] = {{"view", cluster.view(std::stoll(slot))}, {"count", cluster.counts(std::stoll(slot))}};
    } else {
      reply = cluster.run(step[0], command);
    }
    if (reply != step[2])
      return fmt::format("{}, step {}, {} to {}: {} instead of {}", trace["id"].dump(), number, command, step[0].dump(),
                         reply.dump(), step[2].dump());
  }
  for (const auto& [slot, end] : trace["end"].items())
    if (const Json found = cluster.end(std::stoll(slot)); found != end)
      return fmt::format("{}, slot {} ends as {} instead of {}", trace["id"].dump(), slot, found.dump(), end.dump());
  if (cluster.epochs() != trace["end_epoch"]) return fmt::format("{} ends in other epochs", trace["id"].dump());
  return {};
}

}  // namespace

TEST_CASE("slots move between masters as they do in Redis Cluster (vectors)", "[slow]") {
  CHECK(replay_vectors("sharding/redis-resharding.jsonl", replay_trace) >= 106);
  CHECK(replay_vectors("sharding/redis-discard.jsonl", replay_trace) >= 8);
}

}  // namespace orrery::test
