// The values of one event as a run file stores them, before they are checked.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace orrery::run_file {

struct EventCells {
  // In the order of the table `events`.
  enum Column : std::uint8_t { id, time, kind, node, name, peer, cause, a, b, c };

  std::array<std::optional<std::int64_t>, c + 1> values;
  std::string_view details;
};

}  // namespace orrery::run_file
