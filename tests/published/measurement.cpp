#include "published/measurement.h"

#include <algorithm>
#include <thread>

#include <fmt/format.h>

#include "study/experiment/batch.h"
#include "study/experiment/planning/experiment_file.h"
#include "support/temporary_folder.h"

namespace orrery::published {

using namespace experiment;

tl::expected<Experiment, std::string> load_experiment(const std::string& name) {
  return read_experiment(find_experiment(name)).and_then(plan);
}

tl::expected<Measurement, std::string> measure(const Experiment& planned) {
  const test::TemporaryFolder folder;
  auto store = Store::open(folder.path(), planned);
  if (!store) return tl::unexpected(store.error());
  Execution execution;
  execution.jobs = std::max(1u, std::thread::hardware_concurrency());
  execution.tell = [](const Progress&, const Trial*) { return true; };
  if (const auto done = run_batch(planned, *store, execution); !done) return tl::unexpected(done.error());

  Measurement result{summarise(planned, *store), {}};
  if (!result.summary.broken.empty()) {
    const KeptRun& run = result.summary.broken.front().run;
    return tl::unexpected(fmt::format("seed {} was aborted: {}", run.seed, run.why));
  }
  for (std::size_t i = 0; i < planned.measures.size(); ++i)
    result.samples.push_back(store->figures(0, i, planned.seeds));
  return result;
}

bool meets_published(const Experiment& planned, const Summary& summary) {
  return std::ranges::all_of(compare(planned, summary),
                             [](const Compared& one) { return one.holds() || !one.published->because.empty(); });
}

}  // namespace orrery::published
