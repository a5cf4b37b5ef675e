#include "scenario/language/stored_settings.h"

namespace orrery {

void refuse_unless_stored(LoadContext& load, Place place, std::string text, std::string note) {
  if (load.is_stored)
    load.reporter.warning(place, std::move(text), std::string(kStoredNote));
  else
    load.reporter.error(place, std::move(text), std::move(note));
}

}  // namespace orrery
