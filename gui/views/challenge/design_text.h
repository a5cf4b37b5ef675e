// The design's YAML, with each forbidden change under its line.
#pragma once

#include <QWidget>

#include "presenters/challenge_session.h"

namespace orrery::gui {

// The session must outlive the editor.
QWidget* makeDesignText(ChallengeSession& session, QWidget* parent);

}  // namespace orrery::gui
