#include "parts/election/zookeeper_candidate.h"

#include <algorithm>

namespace orrery::election {

void ZooKeeperCandidate::enqueue(Context& ctx) {
  send(ctx, Step::other, zookeeper::Create{parent()});
  send(ctx, Step::enqueue, zookeeper::Create{parent() + "/n_", std::to_string(ctx.position() + 1), true, true});
}

void ZooKeeperCandidate::on_zookeeper_response(Context& ctx, std::uint64_t ticket,
                                               const zookeeper::Response& response) {
  const auto step = static_cast<Step>(ticket);
  if (has_resigned() || step == Step::other) return;
  if (step == Step::save) return on_saved(ctx);
  if (step != Step::enqueue && !is_waiting()) return;
  if (step == Step::watch && response.error == zookeeper::Error::no_node) return list(ctx);
  if (response.error != zookeeper::Error::none) return rejoin(ctx);
  if (step == Step::enqueue) {
    node_ = response.path.substr(parent().size() + 1);
    on_queued(ctx, response.stat.czxid);
    list(ctx);
  } else if (step == Step::list) {
    on_listed(ctx, *response.children);
  } else if (step == Step::confirm) {
    load_checkpoint(response.data);
    on_first(ctx);
  }
}

void ZooKeeperCandidate::on_zookeeper_event(Context& ctx, const zookeeper::WatchEvent&) {
  if (!is_waiting()) return;
  ctx.record(kCandidateWoken);
  list(ctx);
}

void ZooKeeperCandidate::list(Context& ctx) {
  send(ctx, Step::list, zookeeper::GetChildren{parent(), settings().watches_all});
}

// GetData, unlike Exists, leaves no watch on a node that is already gone.
void ZooKeeperCandidate::on_listed(Context& ctx, const std::vector<std::string>& queue) {
  const auto own = std::ranges::lower_bound(queue, node_);
  if (own == queue.end() || *own != node_) return rejoin(ctx);
  if (own == queue.begin()) return send(ctx, Step::confirm, zookeeper::GetData{parent()});
  if (!settings().watches_all) send(ctx, Step::watch, zookeeper::GetData{parent() + '/' + *std::prev(own), true});
}

void ZooKeeperCandidate::write_checkpoint(Context& ctx, std::string text) {
  send(ctx, Step::save, zookeeper::SetData{parent(), std::move(text)});
}

}  // namespace orrery::election
