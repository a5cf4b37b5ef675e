#include "views/stage/followed_request.h"

#include <algorithm>

#include "models/qt_text.h"
#include "presenters/run_session.h"
#include "views/common/look.h"

namespace orrery::gui {

FollowedRequest::FollowedRequest(RunSession& session, std::optional<RecordId> invoked)
    : session_(session), trace_(invoked ? traceRequest(session.file(), *invoked) : RequestTrace()) {}

std::size_t FollowedRequest::begun() const { return trace_.hopsBegun(session_.event(), session_.time()); }

void FollowedRequest::step(int direction) {
  const std::vector<Hop>& hops = trace_.hops;
  if (hops.empty()) return;
  const auto later = std::ranges::upper_bound(hops, session_.event(), {}, &Hop::ends);
  const auto current = std::ranges::lower_bound(hops, session_.event(), {}, &Hop::ends);
  if (direction > 0) return session_.seekEvent((later == hops.end() ? hops.front() : *later).ends);
  session_.seekEvent(current == hops.begin() ? trace_.invoked : std::prev(current)->ends);
}

QString FollowedRequest::heading() const {
  return trace_.title.empty() ? QObject::tr("There is no client request near this moment.") : qt(trace_.title);
}

QString FollowedRequest::currentStep() const {
  if (trace_.title.empty()) return {};
  if (trace_.hops.empty()) return QObject::tr("No message was sent for it.");
  if (begun() == 0) return QObject::tr("It starts at %1.").arg(timeText(trace_.began));
  const Hop& hop = trace_.hops[begun() - 1];
  return QObject::tr("Step %1 of %2, after %3: %4")
      .arg(QString::number(begun()), QString::number(trace_.hops.size()), qt(to_text(hop.arrives - trace_.began)),
           qt(hop.text));
}

double FollowedRequest::captionHeight() { return std::round(58 * Look::instance().scale()); }

void FollowedRequest::paintCaption(QPainter& painter, const QRectF& area, double buttons) const {
  const Look& look = Look::instance();
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(look.hairline());
  painter.setBrush(look.panel());
  painter.drawRoundedRect(area.adjusted(24.5, 3.5, -24.5, -3.5), 10, 10);
  const auto paintLine = [&](const QRectF& line, const QString& text, QFont::Weight weight) {
    QFont font = look.words(13);
    font.setWeight(weight);
    painter.setFont(font);
    painter.setPen(look.ink());
    painter.drawText(line, Qt::AlignVCenter, QFontMetricsF(font).elidedText(text, Qt::ElideRight, line.width()));
  };
  const QRectF lower(38, area.center().y(), area.width() - buttons - 46, 19 * look.scale());
  paintLine(lower.translated(0, -lower.height()), heading(), QFont::DemiBold);
  paintLine(lower, currentStep(), QFont::Normal);
}

}  // namespace orrery::gui
