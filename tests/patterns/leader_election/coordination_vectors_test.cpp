// Traces of real etcd and ZooKeeper servers, replayed against the backends that the nodes run.
#include <algorithm>
#include <map>

#include "parts/coordination/zookeeper_watches.h"
#include "patterns/leader_election/coordination/etcd_backend.h"
#include "patterns/leader_election/coordination/zookeeper_backend.h"
#include "support/vectors.h"

namespace orrery::coordination {
namespace {

using nlohmann::json;
using namespace literals;

ClientId traced_client(std::uint32_t number) { return {NodeId{number}, Channel::election}; }

class EtcdReplay {
 public:
  explicit EtcdReplay(const json& trace) : elections_(trace.value("elections", json::array())) {
    backend_.start_leading(now_);
  }

  json step(const std::string& operation, const json& arguments) {
    json result = respond(operation, arguments);
    json won = json::array();
    for (const Output::Notification& notification : backend_.take_output().notifications) {
      if (const auto* elected = std::get_if<etcd::Elected>(&notification.body)) {
        won.push_back({elected->election, elected->lease, elected->create_revision});
        continue;
      }
      const auto& batch = std::get<etcd::WatchEvents>(notification.body);
      for (const etcd::Event& event : batch.events) add_event(batch.watch, event);
    }
    std::sort(won.begin(), won.end());
    if (!won.empty()) result["won"] = won;
    return result;
  }

  json leaders() {
    json all;
    for (const std::string election : elections_) all[election] = first_key(ask(etcd::GetLeader{election}));
    return all;
  }

  json end() {
    const std::string zero(1, '\0');
    const etcd::Response all = ask(etcd::Get{{zero, zero}});
    json leases = json::object();
    for (const etcd::LeaseId lease : ask(etcd::ListLeases{}).leases)
      leases[std::to_string(lease)] = respond("lease", {{"lease", lease}})["keys"];
    return {{"rev", all.revision}, {"kvs", keys_of(all)}, {"leases", leases}};
  }

  json events_of(const std::string& watch) const { return watches_.value(watch, json::array()); }

 private:
  static json key_of(const etcd::KeyValue& key) {
    return {key.key, key.value, key.create_revision, key.mod_revision, key.version, key.lease};
  }
  static json first_key(const etcd::Response& response) {
    return response.keys.empty() ? json() : key_of(response.keys[0]);
  }
  static json keys_of(const etcd::Response& response) {
    json keys = json::array();
    for (const etcd::KeyValue& key : response.keys) keys.push_back(key_of(key));
    return keys;
  }
  static etcd::Target target_of(const std::string& word) {
    using enum etcd::Target;
    const std::map<std::string, etcd::Target> targets{{"key", key}, {"version", version}, {"create", create},
                                                      {"mod", mod}, {"value", value},     {"lease", lease}};
    return targets.at(word);
  }
  static etcd::KeyRange range_of(const json& a) { return {a.value("key", ""), a.value("end", "")}; }
  static etcd::Compare compare_of(const json& c) {
    using enum etcd::Compare::Operator;
    const std::map<std::string, etcd::Compare::Operator> operators{
        {"=", equal}, {"!=", not_equal}, {"<", less}, {">", greater}};
    etcd::Compare compare{target_of(c[0]), operators.at(c[1]), {c[2], c.size() > 4 ? c[4] : ""}};
    if (c[3].is_string())
      compare.value = c[3];
    else
      compare.number = c[3];
    return compare;
  }
  static etcd::TxnOperation operation_of(const std::string& operation, const json& a) {
    if (operation == "put")
      return etcd::Put{a["key"],
                       a.value("value", ""),
                       a.value("lease", etcd::LeaseId()),
                       a.value("prev", false),
                       a.value("keep_value", false),
                       a.value("keep_lease", false)};
    if (operation == "delete") return etcd::Delete{range_of(a), a.value("prev", false)};
    if (operation == "get") {
      const json sort = a.value("sort", json::array({"key", "asc"}));
      return etcd::Get{range_of(a),
                       a.value("rev", 0),
                       a.value("limit", 0),
                       target_of(sort[0]),
                       sort[1] == "desc",
                       a.value("count_only", false),
                       a.value("keys_only", false),
                       a.value("min_mod", 0),
                       a.value("max_mod", 0),
                       a.value("min_create", 0),
                       a.value("max_create", 0)};
    }
    REQUIRE(operation == "txn");
    etcd::Txn txn;
    for (const json& condition : a["if"]) txn.conditions.push_back(compare_of(condition));
    for (const json& nested : a["then"]) txn.on_success.push_back(operation_of(nested[0], nested[1]));
    for (const json& nested : a["else"]) txn.on_failure.push_back(operation_of(nested[0], nested[1]));
    return txn;
  }
  static json result_of(const std::string& operation, const json& a, const etcd::Response& response) {
    json result = json::object();
    if (operation == "put" && a.value("prev", false)) result["prev"] = first_key(response);
    if (operation == "delete") result["deleted"] = response.count;
    if (operation == "delete" && a.value("prev", false)) result["prev"] = keys_of(response);
    if (operation == "get") result["count"] = response.count;
    if (operation == "get" && !a.value("count_only", false)) result["kvs"] = keys_of(response);
    if (response.has_more) result["more"] = true;
    if (operation != "txn") return result;
    result = {{"ok", response.succeeded}, {"results", json::array()}};
    const json& branch = a[response.succeeded ? "then" : "else"];
    for (std::size_t i = 0; i < response.results.size(); ++i)
      result["results"].push_back(result_of(branch[i][0], branch[i][1], response.results[i]));
    return result;
  }
  static json with_revision(const etcd::Response& response, json result = json::object()) {
    if (response.error != etcd::Error::none) return {{"error", text_of(response.error)}};
    result["rev"] = response.revision;
    return result;
  }

  etcd::Response ask(etcd::Request request, ClientId client = traced_client(0)) {
    return std::get<etcd::Response>(backend_.handle(client, {.body = std::move(request)}, now_));
  }

  json respond(const std::string& operation, const json& a) {
    const etcd::LeaseId lease = a.value("lease", etcd::LeaseId());
    if (a.contains("election")) return respond_to_election(operation, a);
    if (operation == "compact") return with_revision(ask(etcd::Compact{a["rev"]}));
    if (operation == "revoke") return with_revision(ask(etcd::Revoke{lease}));
    if (operation == "keepalive") return {{"ttl", ask(etcd::KeepAlive{lease}).ttl / 1_s}};
    if (operation == "leases") return {{"leases", ask(etcd::ListLeases{}).leases}};
    if (operation == "grant") {
      const etcd::Response granted = ask(etcd::Grant{lease, Duration::seconds(a["ttl"])});
      return granted.error == etcd::Error::none ? json{{"ttl", granted.ttl / 1_s}} : with_revision(granted);
    }
    if (operation == "lease") {
      const etcd::Response described = ask(etcd::DescribeLease{lease});
      if (described.ttl == Duration()) return {{"missing", true}};
      json keys = json::array();
      for (const etcd::KeyValue& key : described.keys) keys.push_back(key.key);
      return {{"ttl", described.ttl / 1_s}, {"keys", keys}};
    }
    if (operation == "wait") {
      now_ += Duration::from_seconds(a["s"]);
      while (const auto expired = backend_.deadlines().first_expired(now_)) backend_.expire(*expired);
      return with_revision(ask(etcd::ListLeases{}));
    }
    if (operation == "watch") {
      const std::string only = a.value("only", "");
      wants_previous_[a["watch"]] = a.value("prev", false);
      const etcd::Response watching = ask(etcd::Watch{a["watch"], range_of(a), a.value("from", 0), only != "delete",
                                                      only != "put", a.value("prev", false)});
      if (watching.error == etcd::Error::compacted) return {{"canceled", true}, {"compacted", watching.compacted}};
      return with_revision(watching);
    }
    if (operation == "unwatch") {
      ask(etcd::Unwatch{a["watch"]});
      return json::object();
    }
    const etcd::Response response = std::visit([&](const auto& one) { return ask(one); }, operation_of(operation, a));
    return with_revision(response, result_of(operation, a, response));
  }

  // Each campaign has a connection of its own.
  json respond_to_election(const std::string& operation, const json& a) {
    const std::string election = a["election"];
    const etcd::LeaseId lease = a.value("lease", etcd::LeaseId());
    if (operation == "resign") return with_revision(ask(etcd::Resign{election, lease, a["create"]}));
    if (operation == "proclaim") return with_revision(ask(etcd::Proclaim{election, lease, a["create"], a["value"]}));
    if (operation == "abandon") {
      const auto [client, create_revision] = campaigns_.at({election, lease});
      return with_revision(ask(etcd::Abandon{election, lease, create_revision}, client));
    }
    REQUIRE(operation == "campaign");
    const ClientId client = traced_client(++connections_);
    const etcd::Response response = ask(etcd::Campaign{election, lease, a["value"]}, client);
    if (response.error != etcd::Error::none) return with_revision(response);
    const etcd::KeyValue& key = response.keys.at(0);
    if (response.succeeded)
      return with_revision(response, {{"elected", true}, {"key", key.key}, {"create", key.create_revision}});
    campaigns_[{election, lease}] = {client, key.create_revision};
    return with_revision(
        response, {{"waiting", !ask(etcd::AwaitElection{election, lease, key.create_revision}, client).succeeded}});
  }

  void add_event(etcd::WatchId watch, const etcd::Event& event) {
    json seen = event.is_delete ? json{event.current.key, event.current.mod_revision} : key_of(event.current);
    seen.insert(seen.begin(), event.is_delete ? "delete" : "put");
    if (wants_previous_.at(watch)) seen.push_back(event.previous ? key_of(*event.previous) : json());
    watches_[std::to_string(watch)].push_back(seen);
  }

  EtcdBackend backend_{{}};
  Instant now_;
  json elections_;
  json watches_ = json::object();
  std::map<etcd::WatchId, bool> wants_previous_;
  std::map<std::pair<std::string, etcd::LeaseId>, std::pair<ClientId, etcd::Revision>> campaigns_;
  std::uint32_t connections_ = 0;
};

class ZooKeeperReplay {
 public:
  ZooKeeperReplay() { backend_.start_leading({}); }

  json step(const std::string& operation, const json& a) {
    const std::uint32_t s = a.value("s", 0U);
    const std::string path = a.value("path", "");
    const std::string mode = a.value("mode", "");
    const bool watches = a.value("watch", false);
    const std::int64_t version = a.value("version", zookeeper::kAny);
    if (operation == "leader") return leader_of(path);
    zookeeper::Response response;
    if (operation == "drop") {
      backend_.disconnect(traced_client(s));
    } else if (operation == "expire") {
      backend_.expire(s);
    } else {
      const std::map<std::string, zookeeper::Request> requests{
          {"connect", zookeeper::OpenSession{s, 10_s}},
          {"close", zookeeper::CloseSession{}},
          {"reconnect", clients_[s].restoration()},
          {"create", zookeeper::Create{path, a.value("data", ""), mode.starts_with('e'), mode.ends_with('s')}},
          {"delete", zookeeper::Delete{path, version}},
          {"set", zookeeper::SetData{path, a.value("data", ""), version}},
          {"exists", zookeeper::Exists{path, watches}},
          {"get", zookeeper::GetData{path, watches}},
          {"children", zookeeper::GetChildren{path, watches}}};
      if (operation == "reconnect") backend_.disconnect(traced_client(s));
      response = ask(s, requests.at(operation));
      clients_[s].on_response(requests.at(operation), response);
    }
    if (response.error != zookeeper::Error::none) return {{"error", text_of(response.error)}};
    json result = json::object();
    if (operation == "create") result["path"] = response.path;
    if (operation == "get") result["data"] = response.data;
    if (operation == "children") result["children"] = *response.children;
    if (operation == "get" || operation == "children" || operation == "set" || operation == "exists")
      result["stat"] = stat_of(response.stat);
    return result;
  }

  json take_events() {
    json events = json::array();
    for (const Output::Notification& notification : backend_.take_output().notifications) {
      const auto& event = std::get<zookeeper::WatchEvent>(notification.body);
      clients_[index(notification.client.first)].on_event(event);
      events.push_back({index(notification.client.first), text_of(event.type), event.path});
    }
    return events;
  }

  json end() {
    json nodes = json::array();
    add_subtree("/", nodes);
    std::sort(nodes.begin(), nodes.end());
    return nodes;
  }

 private:
  static json stat_of(const zookeeper::Stat& stat) {
    return {stat.czxid,    stat.mzxid, stat.pzxid,       stat.version,
            stat.cversion, stat.owner, stat.data_length, stat.children};
  }

  zookeeper::Response ask(std::uint32_t session, const zookeeper::Request& request) {
    return std::get<zookeeper::Response>(
        backend_.handle(traced_client(session), {.session = session, .body = request}, {}));
  }

  // A session takes a zxid, so the observer reads a copy.
  zookeeper::Response observe(const zookeeper::Request& request) const {
    constexpr std::uint32_t kObserver = 1'000'000;
    ZooKeeperReplay copy;
    copy.backend_.restore(backend_.snapshot(1).state);
    copy.ask(kObserver, zookeeper::OpenSession{kObserver, 10_s});
    return copy.ask(kObserver, request);
  }

  json leader_of(const std::string& path) const {
    const auto children = observe(zookeeper::GetChildren{path}).children;
    if (!children || children->empty()) return nullptr;
    const std::string node = path + '/' + children->front();
    return {{"s", observe(zookeeper::Exists{node}).stat.owner}, {"node", node}};
  }

  void add_subtree(const std::string& path, json& nodes) const {
    const zookeeper::Response node = observe(zookeeper::GetData{path});
    nodes.push_back({path, node.data, stat_of(node.stat)});
    const auto children = observe(zookeeper::GetChildren{path}).children;
    const std::string prefix = path == "/" ? path : path + '/';
    for (const std::string& child : *children) add_subtree(prefix + child, nodes);
  }

  ZooKeeperBackend backend_{2_s};
  std::map<std::uint32_t, zookeeper::ClientWatches> clients_;
};

std::string mismatch_text(const json& what, const json& expected, const json& found) {
  return fmt::format("{}: expected {}, found {}", what.dump(), expected.dump(), found.dump());
}

TEST_CASE("vectors: the etcd backend replays the traces of etcd 3.4") {
  const int traces = test::replay_vectors("coordination/etcd.jsonl", [](const json& trace) -> std::string {
    EtcdReplay replay(trace);
    for (const json& step : trace["ops"]) {
      json expected = step[2];
      if (expected.contains("won")) std::sort(expected["won"].begin(), expected["won"].end());
      json found = replay.step(step[0], step[1]);
      if (expected.contains("leader")) found["leader"] = replay.leaders();
      if (found != expected) return mismatch_text({step[0], step[1]}, expected, found);
    }
    const json watches = trace.value("watches", json::object());
    for (const auto& [watch, events] : watches.items())
      if (replay.events_of(watch) != events) return mismatch_text("watch " + watch, events, replay.events_of(watch));
    return replay.end() == trace["end"] ? "" : mismatch_text("end", trace["end"], replay.end());
  });
  CHECK(traces > 0);
}

TEST_CASE("vectors: the ZooKeeper backend replays the traces of ZooKeeper 3.8") {
  const int traces = test::replay_vectors("coordination/zookeeper.jsonl", [](const json& trace) -> std::string {
    ZooKeeperReplay replay;
    for (const json& step : trace["ops"]) {
      const std::string operation = step[0];
      const json found = replay.step(operation, step[1]);
      const bool has_no_leader =
          operation == "leader" && found.is_null() && !(step[2].contains("node") && step[2]["node"].is_string());
      if (found != step[2] && !has_no_leader) return mismatch_text(step, step[2], found);
      const bool is_unordered = operation == "close" || operation == "expire" || operation == "reconnect";
      const auto in_order = [&](json events) {
        // Events for a session that ends race with the closing of its connection.
        if (operation == "close" || operation == "expire")
          std::erase_if(events.get_ref<json::array_t&>(), [&](const json& event) { return event[0] == step[1]["s"]; });
        std::stable_sort(events.begin(), events.end(),
                         [&](const json& a, const json& b) { return is_unordered ? a < b : a[0] < b[0]; });
        return events;
      };
      const json events = in_order(replay.take_events());
      const json expected = in_order(step.size() > 3 ? step[3] : json::array());
      if (events != expected) return mismatch_text(step, expected, events);
    }
    return replay.end() == trace["end"] ? "" : mismatch_text("end", trace["end"], replay.end());
  });
  CHECK(traces > 0);
}

}  // namespace
}  // namespace orrery::coordination
