#include "views/stage/stage_legend.h"

namespace orrery::gui {

StageLegend::StageLegend(QWidget* parent) : QLabel(parent) {
  setAccessibleName(tr("Legend"));
  setTextFormat(Qt::RichText);
  setWordWrap(true);
  setAlignment(Qt::AlignTop);
  setMargin(12);
  showOnly({});
}

void StageLegend::showOnly(const QString& text) {
  const std::pair<QString, QString> symbols[] = {
      {tr("Stacked card"), tr("A folded group; its dots are its nodes. Click to unfold it.")},
      {tr("Grey card"), tr("A node that has crashed, has stopped or has not started.")},
      {tr("Line"), tr("Measured traffic: wider with its rate, red if requests fail, dashed if idle.")},
      {tr("Moving dot"), tr("One message when paused or in slow motion; otherwise the direction of traffic.")},
      {tr("Switch on a line"), tr("A circuit breaker: closed, half-open or open.")},
      {tr("Dashed red wall"), tr("A network partition.")},
      {tr("Cell"), tr("A log entry, chunk or partition, coloured by term or owner. Dashed: uncommitted or in transit. "
                      "Outlined: not yet read. Crossed out: lost.")},
      {tr("Numbered arrows"), tr("The messages of a followed request or a causal chain, in order.")}};
  QString html;
  for (const auto& [name, meaning] : symbols)
    if (name.contains(text, Qt::CaseInsensitive) || meaning.contains(text, Qt::CaseInsensitive))
      html += QStringLiteral("<p><b>%1</b><br>%2</p>").arg(name, meaning);
  setText(html);
}

}  // namespace orrery::gui
