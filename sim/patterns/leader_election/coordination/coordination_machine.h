// The state machine of a coordination service. To ordinary callers it is a key-value store, whose writes also appear
// under "kv/" in the backend. Clients of the service's own API reach the backend through internal log entries.
#pragma once

#include <map>
#include <memory>
#include <utility>

#include "parts/data/key_value.h"
#include "patterns/leader_election/coordination/backend.h"

namespace orrery::coordination {

class Machine final : public KeyValueStore {
 public:
  Machine(std::unique_ptr<Backend> backend, Bytes bytes_per_key)
      : KeyValueStore(bytes_per_key), backend_(std::move(backend)), entry_size_(bytes_per_key) {}

  Backend& backend() { return *backend_; }

  // A retried write takes effect once and gets the first response. nullptr: the client has sent a later write since.
  const ResponseBody* write(ClientId client, const Request& request, Instant now) {
    LastWrite& last = last_writes_[client];
    if (request.number > last.number) last = {request.number, backend_->handle(client, request, now)};
    return request.number == last.number ? &last.response : nullptr;
  }

  void evolve(const StoredEvent& event) override {
    KeyValueStore::evolve(event);
    backend_->put_plain(event.key, event.value);
  }
  std::int64_t digest() const override { return KeyValueStore::digest() ^ backend_->digest(); }
  // The data is never split by key: a part is a snapshot.
  Part part(const KeyTest&) const override {
    Part backend = backend_->snapshot(entry_size_);
    return {StoredValue::of(Saved{KeyValueStore::part().state, std::move(backend.state), last_writes_}), backend.size};
  }
  void join(const StoredValue& part) override {
    const Saved& saved = *part.as<Saved>();
    KeyValueStore::join(saved.plain);
    backend_->restore(saved.backend);
    last_writes_ = saved.last_writes;
  }

 private:
  struct LastWrite {
    std::int64_t number = 0;
    ResponseBody response = {};
  };
  struct Saved {
    StoredValue plain;
    StoredValue backend;
    std::map<ClientId, LastWrite> last_writes;
  };

  std::unique_ptr<Backend> backend_;
  Bytes entry_size_;
  std::map<ClientId, LastWrite> last_writes_;
};

}  // namespace orrery::coordination
