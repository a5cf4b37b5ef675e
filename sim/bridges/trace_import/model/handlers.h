// Drafts the handlers of all operations, each after those that call it.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "bridges/trace_import/model/draft.h"
#include "bridges/trace_import/model/sites.h"

namespace orrery::trace_import::model {

// Bounds the size of a draft.
struct Detail {
  std::size_t operations = 0;
  std::size_t variants = 0;  // handlers of one operation for different callers
  int splits = 0;            // see find_shape()
  std::size_t recursion = 0;
};

struct Handler {
  std::size_t operation = 0;  // a position in Operations
  // The number of recursive calls that lead to it. Each level has its own handler, so no handler can reach itself.
  std::size_t level = 0;
  std::size_t site = 0;     // its busiest one
  bool is_variant = false;  // the operation has a busier handler at this level
  // Without names. A topic's steps are its deliveries, one step for each consuming service.
  DraftHandler draft = {};
  Dependencies required = {};  // by any of its sites
};

struct Handlers {
  std::vector<Handler> handlers;
  std::vector<Site> sites;  // those of clients come first
  std::size_t entries = 0;  // the number of sites of clients
  std::int64_t calls_left_out = 0, handlers_shortened = 0;
};

Handlers draft_handlers(const std::vector<const RecordedCall*>& roots, const Operations& operations,
                        const Limits& limits, const Detail& detail);

}  // namespace orrery::trace_import::model
