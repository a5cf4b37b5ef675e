// The request that the stage follows, and the caption that tells its current step.
#pragma once

#include <optional>

#include <QPainter>
#include <QString>

#include "presentation/request_trace.h"

namespace orrery::gui {

class RunSession;

class FollowedRequest {
 public:
  // The session must outlive this. Without a request, the caption says that there is none. May throw SqliteError.
  FollowedRequest(RunSession& session, std::optional<RecordId> invoked);

  const RequestTrace& trace() const { return trace_; }
  // Of the hops: how many have begun at the moment shown.
  std::size_t begun() const;
  // Seeks to the end of the next or previous hop; from the last to the first.
  void step(int direction);

  QString heading() const;
  QString currentStep() const;
  static double captionHeight();
  // `buttons`: the width to leave free at the top right.
  void paintCaption(QPainter& painter, const QRectF& area, double buttons) const;

 private:
  RunSession& session_;
  RequestTrace trace_;
};

}  // namespace orrery::gui
