#include "screens/source.h"

#include "view/actions/branch_scenario.h"
#include "view/comparison/changed_example.h"

namespace orrery::screens {

LoadOptions Source::load_options(const Overrides& more) const {
  LoadOptions options{variant, overrides};
  options.overrides.insert(options.overrides.end(), more.begin(), more.end());
  return options;
}

tl::expected<Source, std::string> changed_source(const ShownRun& run, const Overrides& overrides) {
  Source changed = run.written;
  EditedText text = editing::with_overrides(run.written.scenario_text(), run.written.load_options(overrides));
  // The document is invalid if an injected fault names a node that another variant lacks.
  if (!text) text = editing::with_overrides(run.as_run.scenario_text(), run.as_run.load_options(overrides));
  if (text && changed.seed) text = view::withSeed(*text, *changed.seed);
  if (!text) return tl::unexpected(text.error());
  changed.text = view::withOriginalSetAside(scenario_text_as(*text, changed.name));
  changed.overrides.clear();
  return changed;
}

}  // namespace orrery::screens
