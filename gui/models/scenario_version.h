// Names a scenario's text for the list of earlier versions.
#pragma once

#include "models/version_store.h"

namespace orrery::gui {

// Its name gives the changes since `draft.source`, or the groups if either text cannot run.
Version scenarioVersion(KeptDraft draft, const QString& reason);
// The text of the file that saving `text` would replace. Nothing if no other text is there.
std::optional<QString> overwrittenText(const QString& path, const QString& text);

}  // namespace orrery::gui
