// The store of store.py in C++, on the bare protocol (model/own-nodes.md). Needs nlohmann-json3-dev.
//
//   g++ -std=c++17 store.cpp -o store && orrery run store.yaml --node store=store
#include <cstdint>
#include <deque>
#include <exception>
#include <iostream>
#include <map>
#include <string>

#include <nlohmann/json.hpp>

namespace {

using Json = nlohmann::json;

// One node, from a start to the next crash.
class Store {
 public:
  Store() = default;
  explicit Store(const Json& log) {
    for (const Json& entry : log) apply(entry[0], entry[1], entry[2]);
    std::cerr << "recovered " << log.size() << " writes\n";
  }

  void on_request(const Json& request, Json& actions) {
    const std::string id = request["id"];
    const std::int64_t key = request["key"];
    const bool is_retry = results_.count(id) > 0;
    std::int64_t value = is_retry ? results_[id] : data_[key];
    if (request["op"] != "get" && !is_retry) {
      value = request["value"].get<std::int64_t>() + (request["op"] == "add" ? value : 0);
      apply(id, key, value);
      actions.push_back({"append", {id, key, value}});
      actions.push_back({"show", "writes", results_.size()});
    }
    actions.push_back(Json::array({"sync"}));
    replies_.push_back({"reply", request["handle"], "ok", value, 0});
  }

  // Syncs end in the order in which they began.
  void on_synced(Json& actions) {
    actions.push_back(replies_.front());
    replies_.pop_front();
  }

 private:
  void apply(const std::string& id, std::int64_t key, std::int64_t value) { data_[key] = results_[id] = value; }

  std::map<std::int64_t, std::int64_t> data_;
  std::map<std::string, std::int64_t> results_;  // by request id, so that a retry is not applied again
  std::deque<Json> replies_;                     // that wait for a sync
};

}  // namespace

int main() try {
  std::map<std::string, Store> nodes;
  for (std::string line; std::getline(std::cin, line);) {
    const Json step = Json::parse(line);
    Json actions = Json::array();
    if (step["on"] == "hello") actions.push_back({"hello", 1, "C++"});
    if (step["on"] == "start") nodes[step["node"]] = Store(step["log"]);
    if (step["on"] == "request") nodes[step["node"]].on_request(step, actions);
    if (step["on"] == "synced") nodes[step["node"]].on_synced(actions);
    std::cout << actions << '\n' << std::flush;
  }
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
