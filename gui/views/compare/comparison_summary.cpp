#include "views/compare/comparison_summary.h"

#include <QHBoxLayout>
#include <QTextBrowser>

#include "models/qt_text.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"
#include "views/common/text_equivalent.h"

namespace orrery::gui {

class ComparisonSummary::Chart final : public QWidget, public TextEquivalent {
 public:
  using QWidget::QWidget;

  void setLines(const view::ComparisonChart& lines) {
    lines_ = lines;
    update();
  }
  QString textEquivalent() const override { return qt(draw().summary); }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    paintShapes(painter, draw().shapes, uniformMapping({}, Look::instance().scale()));
  }

 private:
  picture::Diagram draw() const {
    const QSizeF room = (QSizeF(size()) / Look::instance().scale()).expandedTo({240, 80});
    return view::drawComparisonChart(lines_, room.width(), room.height());
  }

  view::ComparisonChart lines_;
};

QColor trendColour(Trend trend) {
  using picture::Ink;
  return textColourOf(trend == Trend::better ? Ink::good : trend == Trend::worse ? Ink::refusing : Ink::text);
}

ComparisonSummary::ComparisonSummary(QWidget* parent)
    : QWidget(parent), words_(new QTextBrowser(this)), figures_(new QTextBrowser(this)), chart_(new Chart(this)) {
  words_->setAccessibleName(tr("Summary of differences"));
  figures_->setAccessibleName(tr("Figures before and after"));
  chart_->setAccessibleName(tr("Chart of both runs"));
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(0, 0, 10, 0);
  row->setSpacing(24);
  for (QTextBrowser* part : {words_, figures_}) {
    part->setFrameShape(QFrame::NoFrame);
    part->setFocusPolicy(Qt::NoFocus);
    part->document()->setDocumentMargin(2);
    row->addWidget(part, 3);
  }
  row->addWidget(chart_, 2);
}

void ComparisonSummary::showMessage(const QString& message) { words_->setPlainText(message); }

void ComparisonSummary::showComparison(const view::RunsCompared& found) {
  const auto escaped = [](const std::string& plain) { return qt(plain).toHtmlEscaped(); };
  QString words = QStringLiteral("<div style='font-size:%1px; font-weight:600; color:%2'>%3</div>")
                      .arg(QString::number(scaledPixels(18)), trendColour(found.figures.trend).name(),
                           escaped(found.figures.conclusion));
  for (const std::string& change : found.changes.empty() ? found.notes : found.mainChanges())
    words += QStringLiteral("<div style='margin-top:4px'>%1</div>").arg(escaped(change));
  words_->setHtml(words);

  const QString row = QStringLiteral(
      "<tr><td>%1</td><td align='right' style='white-space:pre; padding-left:12px'>%2</td>"
      "<td align='right' style='white-space:pre; padding-left:16px; font-weight:600; color:%5'>%3</td>"
      "<td style='white-space:pre; padding-left:8px; color:%5'>%4</td></tr>");
  QString rows = row.arg(QString(), tr("Before"), tr("After"), QString(), trendColour(Trend::neutral).name());
  for (const view::FigureChange& figure : found.figures.leading)
    rows += row.arg(escaped(figure.label), escaped(figure.before), escaped(figure.after),
                    qt(view::trendWord(figure.trend)), trendColour(figure.trend).name());
  if (!found.figures.leading.empty())
    figures_->setHtml(QStringLiteral("<table width='100%' cellspacing='0' cellpadding='2'>%1</table>").arg(rows));
  chart_->setLines(found.chart);
}

QString ComparisonSummary::text() const {
  return QStringList{words_->toPlainText(), figures_->toPlainText(), chart_->textEquivalent()}.join(u'\n');
}

}  // namespace orrery::gui
