#include "views/stage/stage_legend.h"

#include "view/theme.h"
#include "views/common/look.h"

namespace orrery::gui {

QString legendHtml(const QString& filter) {
  using enum picture::Ink;
  const std::tuple<picture::Ink, QString, QString, QString> entries[] = {
      {refusing, "●", "Red", "Failure: errors, lost data, an open breaker, a fault on the timeline."},
      {slow, "●", "Pink", "Slow or overloaded: a queue, a delay, a wrong clock. Also a warning."},
      {undecided, "●", "Olive", "In transition: a candidate, a half-open breaker, a retry, a fallback."},
      {in_charge, "●", "Orange", "In charge: a leader or a primary. On the timeline, an admin command."},
      {good, "●", "Green", "Success: a call that succeeded, a closed breaker."},
      {serving, "●", "Blue", "Normal work: healthy traffic and nodes."},
      {down, "●", "Grey", "Idle or down. A grey card has crashed, has stopped or has not started."},
      {serving, "•••", "Stacked card", "A folded group. Each dot is a node, in its state's colour; a cross is down."},
      {serving, "⟶", "Line", "Measured traffic: wider with its rate, red if requests fail, dashed if idle."},
      {serving, "–•–", "Moving dot", "One message when paused or in slow motion; otherwise the direction of traffic."},
      {good, "•–•", "Switch on a line", "A circuit breaker: closed, half-open or open."},
      {refusing, "–×–", "Red cross", "A cut link. A dashed red wall is a network partition."},
      {down, "▢", "Tinted area", "A zone or region."},
      {owner, "■□", "Cell",
       "A log entry, chunk or partition. Its colour only tells terms or owners apart. Dashed: "
       "uncommitted or in transit. Outlined: not yet read. Crossed out: lost."},
      {good, "①", "Numbered arrows",
       "A followed request or a causal chain: calls in green, events in pink, failures in red."}};
  const QString row =
      "<tr><th style='color:%1; white-space:pre'>%2</th><td><b style='color:%3'>%4</b></td><td>%5</td></tr>";
  const bool isDark = Look::instance().isDark();
  QString rows;
  for (const auto& [ink, sample, name, meaning] : entries) {
    // A colour's name has the shade that text of that colour has on a card.
    const QColor ofName = picture::text_rgb_of({.text_colour = {sample == "●" ? ink : text}}, isDark);
    if ((name + ' ' + meaning).contains(filter, Qt::CaseInsensitive))
      rows += row.arg(QColor(picture::rgb_of({ink}, isDark)).name(), sample, ofName.name(), name, meaning);
  }
  return rows.isEmpty() ? rows : QStringLiteral("<table cellspacing=0 cellpadding=7>%1</table>").arg(rows);
}

}  // namespace orrery::gui
