// Operations of some stores, beside get, put, add and create (kit/client_records.h): no register's history tells of
// them.
#pragma once

#include "core/name.h"

namespace orrery::store_operations {

inline constexpr Name kDelete{"delete"};     // the register reads 0 again
inline constexpr Name kGetMany{"get-many"};  // `value` keys, from `key` on; answered: how many were read
inline constexpr Name kCount{"count"};       // answered: how many records there are
inline constexpr Name kPublish{"publish"};   // to a broker

}  // namespace orrery::store_operations
