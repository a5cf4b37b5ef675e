// A browser cannot fork, so the probe loads the file into the instance's only engine, and the run uses that.
// A file on which SimGrid aborts ends the instance.
#include <filesystem>
#include <simgrid/s4u.hpp>

#include "base/core/check.h"
#include "base/input/platform_text.h"
#include "base/text/text_encoding.h"
#include "engine/platform_units.h"
#include "engine/simgrid_message.h"
#include "engine/simgrid_probe.h"
#include "engine/simgrid_version.h"

namespace orrery {
namespace {

tl::expected<LoadedPlatform, std::string> load_and_check(const std::string& path) try {
  const auto text = read_file_start(path, kPlatformFileLimit);
  if (!text) return tl::unexpected(path + ": no such file");
  if (const std::string error = unitless_figure(prepare_platform_text(*text).xml); !error.empty())
    return tl::unexpected(path + ":" + error);
  simgrid::s4u::Engine& engine = make_simgrid_engine();
  LoadedPlatform loaded = load_platform_file(engine, path);
  if (const std::string error = loaded_platform_error(engine, loaded); !error.empty())
    return tl::unexpected(path + ": " + error);
  return loaded;
} catch (const std::exception& error) {
  return tl::unexpected(platform_file_error(path, std::filesystem::absolute(path).string(), error.what(),
                                            simgrid_version::parser_line()));
}

const tl::expected<LoadedPlatform, std::string>& load_once(const std::string& path) {
  static std::string loaded_path;
  static tl::expected<LoadedPlatform, std::string> loaded;
  if (!has_simgrid_engine()) {
    loaded_path = path;
    loaded = load_and_check(path);
  }
  ORRERY_CHECK(path == loaded_path, "one platform in an instance of the module");
  return loaded;
}

}  // namespace

tl::expected<std::vector<std::string>, std::string> probe_platform_file(const std::string& path, unsigned /*seconds*/) {
  return load_once(path).map([](const LoadedPlatform& loaded) {
    std::vector<std::string> names;
    names.reserve(loaded.hosts.size());
    for (const simgrid::s4u::Host* host : loaded.hosts) names.push_back(host->get_name());
    return names;
  });
}

std::vector<std::string> probe_idle_hosts(const std::string& path) {
  return load_once(path).value_or(LoadedPlatform()).idle_hosts;
}

LoadedPlatform load_probed_platform(const std::string& path) {
  static int runs = 0;
  ++runs;
  ORRERY_CHECK(runs == 1, "one run with SimGrid in an instance of the module");
  return load_once(path).value();
}

RouteProbe::RouteProbe(const std::vector<simgrid::s4u::Host*>& hosts) : hosts_(hosts) {}
RouteProbe::~RouteProbe() = default;
void RouteProbe::end_child() {}

bool RouteProbe::has_route(HostIndex from, HostIndex to) {
  return has_usable_route(*hosts_[static_cast<std::uint32_t>(from)], *hosts_[static_cast<std::uint32_t>(to)]);
}

}  // namespace orrery
