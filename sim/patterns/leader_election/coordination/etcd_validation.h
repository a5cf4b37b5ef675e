// The checks that etcd makes on a request before it looks at its data. They cover both branches of a transaction.
#pragma once

#include "parts/coordination/etcd_api.h"

namespace orrery::etcd {

Error validate(const Txn& txn);

}  // namespace orrery::etcd
