#include "engine/platform.h"

#include "engine/idle_platform.h"
#include "engine/platform_check.h"
#include "engine/simgrid_module.h"

namespace orrery {

namespace {

void (*instead_of_engine)() = nullptr;

}  // namespace

void Platform::avoid_engine(void (*needs_engine)()) { instead_of_engine = needs_engine; }

tl::expected<std::vector<std::string>, std::string> Platform::probe(const PlatformSpec& spec) {
  if (!spec.file.empty())
    return simgrid_module().and_then([&](const auto& simgrid) { return simgrid.probe_file(spec.file, kProbeSeconds); });
  if (std::string error = platform_spec_error(spec); !error.empty()) return tl::unexpected(std::move(error));
  std::vector<std::string> names;
  for (const HostSpec& host : spec.hosts) names.push_back(host.name);
  return names;
}

tl::expected<std::unique_ptr<Platform>, std::string> Platform::create(const PlatformSpec& spec) {
  if (instead_of_engine != nullptr && !spec.file.empty()) instead_of_engine();
  if (auto fit = probe(spec); !fit) return tl::unexpected(std::move(fit.error()));
  if (instead_of_engine != nullptr) return std::make_unique<IdlePlatform>(spec, instead_of_engine);
  return simgrid_module().map([&](const SimgridModule& simgrid) { return simgrid.create(spec); });
}

}  // namespace orrery
