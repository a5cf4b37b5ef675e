#include "parts/coordination/zookeeper_watches.h"

#include <algorithm>

namespace orrery::zookeeper {

void ClientWatches::on_response(const Request& request, const Response& response) {
  seen_ = std::max(seen_, response.zxid);
  const bool is_ok = response.error == Error::none;
  if (const auto* exists = std::get_if<Exists>(&request); exists != nullptr && exists->watches) {
    if (is_ok) data_.insert(exists->path);
    if (response.error == Error::no_node) missing_.insert(exists->path);
  }
  if (const auto* get = std::get_if<GetData>(&request); get != nullptr && get->watches && is_ok)
    data_.insert(get->path);
  if (const auto* list = std::get_if<GetChildren>(&request); list != nullptr && list->watches && is_ok)
    children_.insert(list->path);
}

void ClientWatches::on_event(const WatchEvent& event) {
  if (event.type != EventType::children_changed) {
    data_.erase(event.path);
    missing_.erase(event.path);
  }
  if (event.type == EventType::children_changed || event.type == EventType::deleted) children_.erase(event.path);
}

SetWatches ClientWatches::restoration() const {
  return {
      seen_, {data_.begin(), data_.end()}, {missing_.begin(), missing_.end()}, {children_.begin(), children_.end()}};
}

}  // namespace orrery::zookeeper
