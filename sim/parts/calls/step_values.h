// What the call of a step carries.
#pragma once

#include "parts/calls/caller.h"
#include "parts/data/orders.h"
#include "parts/kit/steps.h"
#include "parts/kit/store_operations.h"

namespace orrery {

// The value of a read is not that of the request or event.
inline std::int64_t value_for(Name operation, std::int64_t value) {
  constexpr std::int64_t kKeysOfGetMany = 10;
  if (operation == store_operations::kGetMany) return kKeysOfGetMany;
  return is_query(operation) || operation == store_operations::kDelete ? 0 : value;
}

// Makes `request` publish `message` as the step changes it, and returns the body. An empty origin stands for the
// step's.
inline StoredValue message_of_step(const steps::Step& step, StoredEvent message, CallRequest& request,
                                   const Origin& origin) {
  if (step.operation != Name()) {
    message.value = orders::whole_amount(message);
    message.what = step.operation;
    message.value *= orders::unit_of(message.what);
  }
  if (step.key) message.version = 0;
  message.key = request.operation.key;
  message.value = request.operation.value = step.value ? *step.value * orders::unit_of(message.what) : message.value;
  message.origin = origin;
  message.effect = request.idempotency_key;
  request.operation.what = store_operations::kPublish;
  return StoredValue::of(std::move(message));
}

}  // namespace orrery
