// The replicated state of etcd: keys, the leases that they are attached to, and the transactions that change them. It
// knows no time and no client, and is copied into snapshots.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/core/ids.h"
#include "patterns/leader_election/coordination/etcd_keys.h"

namespace orrery::etcd {

class Store {
 public:
  struct Lease {
    Duration ttl = {};
    NodeId owner = kNoNode;  // who asked for it
    std::set<std::string> keys = {};
  };

  const KeySpace& keys() const { return keys_; }
  const std::map<LeaseId, Lease>& leases() const { return leases_; }

  // Atomic: it adds one revision if it changes anything, and changes nothing if it fails.
  Response execute(const Txn& txn);
  Error compact(Revision revision) { return keys_.compact(revision); }
  // `id` 0 takes an unused one. Returns 0 if the lease exists.
  LeaseId grant(LeaseId id, Duration ttl, NodeId owner);
  // Deletes the keys of an existing lease in one revision.
  void revoke(LeaseId id);

 private:
  // The operations that run, in order, with the outcome of each transaction's conditions.
  struct Step {
    const TxnOperation* operation = nullptr;
    bool succeeded = false;
    std::vector<Step> nested = {};
  };
  Step plan(const Txn& txn) const;
  bool holds(const Compare& condition) const;
  Error check_puts(const Step& step) const;
  Error check_gets(const Step& step) const;
  Response run(const Step& step);
  Response get(const Get& get) const;
  Response put(const Put& put);
  Response erase(const Delete& deletion);
  void detach(const KeyValue& key);

  KeySpace keys_;
  std::map<LeaseId, Lease> leases_;
  LeaseId last_lease_ = 0;
};

}  // namespace orrery::etcd
