#include "views/lesson/scene_view.h"

#include <algorithm>
#include <utility>

#include <QFile>
#include <QLabel>
#include <QPainter>
#include <QVBoxLayout>

#include "models/qt_text.h"
#include "presenters/lesson_export.h"
#include "run/run_file/cut_copy.h"
#include "views/common/look.h"
#include "views/lesson/fitted_box.h"
#include "views/lesson/scene_canvas.h"
#include "views/panels/panel_view.h"

namespace orrery::gui {

SceneView::SceneView(LessonExport& prepared, std::shared_ptr<LessonRun> run, const lesson::Scene& scene,
                     bool isCompared, QWidget* parent)
    : QWidget(parent),
      run_(std::move(run)),
      scene_(scene),
      title_(qt(prepared.lesson().runs.at(scene.run).title)),
      isCompared_(isCompared),
      pace_(run_->paceOf(scene)),
      canvas_(new SceneCanvas(run_, scene, this)),
      figures_(new FittedBox(20, tr("Figures"), this)) {
  hide();
  setAccessibleName(title_.isEmpty() ? tr("Run") : title_);
  if (!scene.panel.empty()) makePanel(prepared.scratchPath());
  showFigures();
  connect(&Look::instance(), &Look::changed, this, [this] {
    showFigures();
    arrange();
  });
}

SceneView::~SceneView() {
  delete panel_;
  if (panelSession_ != nullptr) QFile::remove(qt(panelSession_->file().path()));
}

void SceneView::makePanel(const QString& path) {
  const auto kinds = picture::panel_kinds();
  const auto kind = std::ranges::find(kinds, scene_.panel, &picture::PanelKind::id);
  if (kind == kinds.end()) return;
  if (const auto copy = run_file::cut_copy(session().file(), RecordId{scene_.event},
                                           Instant::nanoseconds(scene_.time_ns), path.toStdString());
      !copy)
    throw SqliteError::damage(copy.error());
  panelSession_ = openLessonSession(path.toStdString());
  panelMarks_ = std::make_unique<view::Marks>(panelSession_->file());
  SharedAxis::of(*panelSession_).setMarks(panelMarks_.get());
  panel_ = new PanelView(*panelSession_, *kind, this);
  panel_->makePassive();
  panel_->setGutterWidth(124);
}

bool SceneView::isReady() const { return panel_ == nullptr || panel_->isReady(); }

void SceneView::showFigures() {
  QStringList parts;
  for (const lesson::Figure& figure : scene_.figures) {
    const QString part = QStringLiteral("<span style='color:%1'>%2:</span> <b>%3</b>")
                             .arg(Look::instance().quietInk().name(), qt(figure.label).toHtmlEscaped(),
                                  qt(figure.value).toHtmlEscaped());
    parts << QStringLiteral("<span style='white-space:nowrap'>%1</span>").arg(part);
  }
  QLabel* label = slideLabel({});
  label->setTextFormat(Qt::RichText);
  label->setAlignment(Qt::AlignCenter);
  label->setText(parts.join(QLatin1String(" &nbsp;&nbsp;&nbsp;&nbsp; ")));
  figures_->begin().addWidget(label);
  figures_->finish();
}

void SceneView::play(Instant time, Duration elapsed) {
  canvas_->play(time, elapsed);
  figures_->hide();
  update(caption_);
  const bool starts = std::exchange(isAtStop_, false) || elapsed == Duration();
  if (panelSession_ == nullptr) return;
  seekInScene(*panelSession_, scene_, time);
  if (!starts) return;
  panelSession_->selectNode(std::nullopt);
  panelSession_->selectEvent(std::nullopt);
  panelSession_->setCovered(false);
  panelSession_->setCovered(true);
}

void SceneView::showStop() {
  isAtStop_ = true;
  canvas_->showStop();
  figures_->setVisible(!scene_.figures.empty());
  update(caption_);
  if (panelSession_ == nullptr) return;
  seekInScene(*panelSession_, scene_, Instant::max());
  panelSession_->setCovered(false);
  const lesson::Highlight& highlight = scene_.highlight;
  if (highlight.nodes.size() == 1) panelSession_->selectNode(panelSession_->file().find_node(highlight.nodes.front()));
  if (highlight.event != 0 && highlight.event <= scene_.event) panelSession_->selectEvent(RecordId{highlight.event});
}

void SceneView::resizeEvent(QResizeEvent*) { arrange(); }

void SceneView::arrange() {
  const double scale = slideScale(*this);
  QRect area = rect();
  caption_ = QRect(0, 0, width(), qRound((isCompared_ ? 32 : 22) * scale));
  area.setTop(caption_.height());
  if (!scene_.figures.empty()) {
    const bool needsTwoLines = std::ssize(scene_.figures) * 330 * scale > width();
    const int high = qRound((needsTwoLines ? 60 : 36) * scale);
    figures_->setGeometry(0, height() - high, width(), high);
    area.setBottom(height() - high - 1);
  }
  if (panel_ == nullptr) return canvas_->setGeometry(area);
  const int gap = qRound(8 * scale);
  // A diagram needs the height more than the stage does.
  if (!scene_.diagram.empty() && area.width() > 2 * area.height()) {
    const int left = area.width() * 45 / 100;
    canvas_->setGeometry(0, area.top(), left, area.height());
    panel_->setGeometry(area.adjusted(left + gap, gap, -gap, -gap));
  } else {
    const int top = area.height() * (scene_.diagram.empty() ? 54 : 48) / 100;
    canvas_->setGeometry(0, area.top(), area.width(), top);
    panel_->setGeometry(area.adjusted(gap, top + gap, -gap, -gap));
  }
}

void SceneView::paintEvent(QPaintEvent*) {
  const Look& look = Look::instance();
  const double scale = slideScale(*this);
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(look.hairline());
  painter.setBrush(look.panel());
  if (panel_ != nullptr)
    painter.drawRoundedRect(QRectF(panel_->geometry()) + (QMarginsF() + qRound(6 * scale) + 0.5), 12, 12);
  QFont font = look.words();
  font.setPixelSize(std::max(9, qRound(16 * scale)));
  painter.setFont(font);
  painter.setPen(look.quietInk());
  const QString time = timeText(session().time());
  painter.drawText(caption_, Qt::AlignRight | Qt::AlignVCenter, time);
  const int room = width() - painter.fontMetrics().horizontalAdvance(time + QLatin1String("    "));
  font.setPixelSize(std::max(9, qRound((isCompared_ ? 22 : 16) * scale)));
  if (isCompared_) {
    font.setWeight(QFont::DemiBold);
    painter.fillRect(0, caption_.bottom(), width(), 1, look.quietInk());
    painter.setPen(look.ink());
  }
  painter.setFont(font);
  painter.drawText(QRect(0, 0, room, caption_.height()),
                   (isCompared_ ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter,
                   painter.fontMetrics().elidedText(title_, Qt::ElideRight, room));
}

}  // namespace orrery::gui
