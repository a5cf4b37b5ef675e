// Asks which passage of a run is to be filmed, and films it, with progress and cancel.
#pragma once

#include <functional>
#include <optional>

#include <QImage>

#include "view/timeline_axis.h"

class QWidget;

namespace orrery::gui {

class Playback;
class RunSession;

// The passage that is marked; or else what is shown slowly around this moment, what comes next, or the run's end.
view::TimeSpan proposedPassage(const RunSession& session, const Playback& playback, std::optional<view::TimeSpan> marked);

// `picture` is what is filmed, `view` where it is asked. A failure is told in a message of its own.
void filmPassage(QWidget& view, RunSession& session, Playback& playback, std::optional<view::TimeSpan> marked,
                 const std::function<QImage()>& picture);

}  // namespace orrery::gui
