#include "patterns/presets/preset_proxies.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::products {

Preset plain_proxy(Preset preset) {
  preset.values.insert(preset.values.end(), {{"call.retry", "{}"},
                                             {"call.retry.jitter", "none"},
                                             {"call.retry.backoff", "0ms..0ms"},
                                             {"call.panic_threshold", "0%"},
                                             {"call.pool_size", "0"},
                                             {"status.broken_connection", "502"},
                                             {"connection_pool", "{}"},
                                             {"connection_pool.wait_for", "own"},
                                             {"limits.connections", "1000000"},
                                             {"limits.requests", "1000000"},
                                             {"limits.retries", "1000000"}});
  preset.unmodelled.insert(
      preset.unmodelled.begin(),
      {{"a timeout that begins again with each part of a slow response", "call.bandwidth call.link_saturated"},
       {"retries of responses with a 4xx status", "call.request_denied"}});
  return preset;
}

bool lists(Product product, std::string_view name, std::string_view word) {
  return std::ranges::count(listed(product.word(name)), word) > 0;
}

std::string retried(Product product, std::string_view name, std::string_view conditions) {
  const std::string failures = translated(product.word(name), conditions);
  return listed(failures).empty() ? "" : failures;
}

std::string server_values(Product product, std::string_view name) {
  if (product.word(name) == "none" || product.word(name) == "off") return {};
  return fmt::format("{}", fmt::join(listed(product.word(name)), " "));
}

Objection wrong_server_values(Product product, std::string_view name, const HostValueSyntax& syntax) {
  const std::string values = server_values(product, name);
  const std::string error = values.empty() ? "" : host_values_error(values, syntax);
  return error_if(!error.empty(), name, fmt::format("{}: {}", name, error));
}

}  // namespace orrery::products
