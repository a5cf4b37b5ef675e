// The watches that a ZooKeeper client has set and that have not fired, so that it can set them again after a reconnect.
#pragma once

#include <set>
#include <string>

#include "parts/coordination/zookeeper_api.h"

namespace orrery::zookeeper {

class ClientWatches {
 public:
  void on_response(const Request& request, const Response& response);
  void on_event(const WatchEvent& event);

  bool empty() const { return data_.empty() && missing_.empty() && children_.empty(); }
  SetWatches restoration() const;

 private:
  Zxid seen_ = 0;
  std::set<std::string> data_, missing_, children_;
};

}  // namespace orrery::zookeeper
