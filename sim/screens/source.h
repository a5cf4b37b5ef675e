// What gives a run: a scenario's text, and the options with which it is loaded.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "scenario/editing/overrides.h"

namespace orrery::screens {

struct Source {
  std::string name = {};  // of the file or of the library's scenario; relative names in the text start there
  std::string text = {};
  std::string variant = {};
  std::optional<std::uint64_t> seed = {};  // otherwise that of the text
  Overrides overrides = {};
  std::string context = {};  // whatever else a front end needs to repeat the run, such as a challenge's stage

  // The name does not count, because Save changes it.
  bool gives_same_run(const Source& other) const {
    return text == other.text && variant == other.variant && overrides == other.overrides && context == other.context;
  }
  ScenarioText scenario_text() const { return scenario_text_as(text, name); }
  LoadOptions load_options(const Overrides& more = {}) const;
};

// The run on the stage.
struct ShownRun {
  int id = 0;           // by which the front end knows it
  int document = 0;     // each copy has its own, even if its text is the user's
  Source written = {};  // as the document has it: with its seed, and with every override that has a place in the text
  Source as_run = {};   // its settings and injected faults can still be overrides
  bool is_text_ahead = false;  // the user has edited the text since
  bool has_harm = true;        // also while that is not yet known
};

// The document of the run with these further overrides. It keeps the user's comments and variants.
tl::expected<Source, std::string> changed_source(const ShownRun& run, const Overrides& overrides);

}  // namespace orrery::screens
