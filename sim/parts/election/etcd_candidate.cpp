#include "parts/election/etcd_candidate.h"

namespace orrery::election {

void EtcdCandidate::enqueue(Context& ctx) {
  send(ctx, Step::enqueue, etcd::Campaign{name(), client().session(), std::to_string(ctx.position() + 1)});
}

void EtcdCandidate::on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) {
  if (has_resigned()) return;
  switch (static_cast<Step>(ticket)) {
    case Step::enqueue:
      if (response.keys.empty()) return rejoin(ctx);
      key_ = response.keys.front().key;
      on_queued(ctx, response.keys.front().create_revision);
      if (response.succeeded) confirm(ctx);
      return;
    case Step::confirm:
      if (!response.succeeded) return rejoin(ctx);
      if (!is_waiting()) return;
      load_checkpoint(response);
      return on_first(ctx);
    case Step::save: return on_saved(ctx);
    default: return;
  }
}

void EtcdCandidate::on_elected(Context& ctx, const etcd::Elected& elected) {
  if (!is_waiting() || elected.create_revision != revision()) return;
  ctx.record(kCandidateWoken);
  confirm(ctx);
}

// A campaign also returns if the candidate's own key has expired meanwhile.
void EtcdCandidate::confirm(Context& ctx) {
  const etcd::Compare key_exists{.target = etcd::Target::create, .range = {key_}, .number = revision()};
  send(ctx, Step::confirm, etcd::Txn{{key_exists}, {read_checkpoint()}, {}});
}

}  // namespace orrery::election
