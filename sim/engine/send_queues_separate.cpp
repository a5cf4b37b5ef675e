// The queues of separate connections. A run can open millions of connections, so those of a pair of nodes reuse as many
// queues as they have messages at one time.
#include <utility>

#include "base/core/check.h"
#include "engine/send_queues.h"

namespace orrery {

StreamSpec SendQueues::without_parallel_connections(StreamSpec stream) {
  stream.parallel_connections = 1;
  return stream;
}

SendQueue& SendQueues::borrow(NodeId from, NodeId to, TcpConnectionId connection) {
  ORRERY_CHECK(connection != kSharedConnection, "a separate connection");
  std::vector<SendQueue*>& spare = spare_queues_[{from, to}];
  if (spare.empty()) spare.push_back(&make_queue(from, to, Transport::stream));
  SendQueue& queue = *spare.back();
  spare.pop_back();
  queue.connection = connection;
  reset_window(queue);
  if (auto stored = stored_windows_.extract({from, to, connection})) queue.window = std::move(stored.mapped());
  return queue;
}

void SendQueues::give_back(SendQueue& queue) {
  ORRERY_CHECK(queue.entries.empty(), "a queue that is given back to be empty");
  if (queue.window.has_sent())
    stored_windows_.insert_or_assign({queue.from, queue.to, queue.connection}, std::move(queue.window));
  spare_queues_[{queue.from, queue.to}].push_back(&queue);
}

void SendQueues::forget_windows(NodeId node) {
  std::erase_if(stored_windows_, [&](const auto& stored) {
    const auto& [from, to, connection] = stored.first;
    return from == node || to == node;
  });
}

}  // namespace orrery
