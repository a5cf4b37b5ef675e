#include "views/common/transport.h"

#include <QBoxLayout>
#include <QLabel>
#include <QMenu>

#include "models/qt_text.h"
#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "view/claim/framing.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/timeline.h"

namespace orrery::gui {

namespace {

class PlayButton final : public Pill {
 public:
  PlayButton(QAction* action, QWidget* parent) : Pill(action, Style::flat, parent) {}

 protected:
  void paintEvent(QPaintEvent*) override {
    const Look& look = Look::instance();
    QPixmap symbol = icon().pixmap(size() * 0.6, devicePixelRatioF());
    QPainter tint(&symbol);
    tint.setCompositionMode(QPainter::CompositionMode_SourceIn);
    tint.fillRect(symbol.rect(), look.panel());
    tint.end();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(hasFocus() || underMouse() ? look.of(Tone::serving) : look.ink());
    painter.drawEllipse(rect());
    const QSizeF margin = (size() - symbol.deviceIndependentSize()) / 2;
    painter.drawPixmap(QPointF(margin.width(), margin.height()), symbol);
  }
};

}  // namespace

Transport::Transport(RunSession& session, Playback& playback, const TransportActions& actions, Timeline* timeline,
                     QWidget* parent)
    : QWidget(parent), session_(session), playback_(playback), timelineHeight_(scene::kTimelineHeight) {
  // Without a layout, which the changing time would invalidate in every frame.
  auto* controls = new QWidget(this);
  auto* play = new PlayButton(actions.play, controls);
  time_ = new QLabel(controls);
  time_->setAccessibleName(tr("Simulated time"));
  speed_ = new Pill(QString(), Pill::Style::small, controls);
  speed_->setAccessibleName(tr("Speed"));
  speed_->setInk(picture::Ink::quiet);
  makeSpeedMenu(actions.slowMotion);
  for (QAction* action : {actions.toStart, actions.previousMark, actions.stepBack, actions.step, actions.nextMark})
    steps_ << new Pill(action, Pill::Style::small, controls);
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(0, 5, 0, 2);
  row->setSpacing(0);
  row->addWidget(controls);
  row->addWidget(timeline, 1);
  followLook(*this, [this, controls, play] {
    const auto place = [](QWidget* part, int left, int top, int wide, int high) {
      part->setGeometry(scaledPixels(left), scaledPixels(top), scaledPixels(wide), scaledPixels(high));
    };
    controls->setFixedSize(scaledPixels(kAxisLeft) - Timeline::kInset, scaledPixels(76));
    place(play, 24, 0, 44, 44);
    place(time_, 78, 2, 82, 20);
    place(speed_, 73, 22, 84, 22);
    for (int i = 0; i < steps_.size(); ++i) place(steps_[i], 22 + 26 * i, 54, 24, 22);
    time_->setFont(shapeFont(scaledPixels(15), true));
    setTimelineHeight(timelineHeight_);
    refresh();
  });
  connect(&playback_, &Playback::changed, this, &Transport::refresh);
  connect(&session_, &RunSession::moved, this, &Transport::refresh);
}

void Transport::makeSpeedMenu(QAction* slowMotion) {
  auto* menu = new QMenu(speed_);
  menu->addAction(slowMotion);
  menu->addSeparator();
  for (int step = static_cast<int>(Playback::rates().size()) - 1; step >= 0; --step) {
    QAction* rate = menu->addAction(Playback::rateText(Playback::rates()[static_cast<std::size_t>(step)]));
    rate->setCheckable(true);
    connect(rate, &QAction::triggered, this, [this, step] { playback_.setSpeedStep(step); });
    connect(menu, &QMenu::aboutToShow, rate, [this, rate, step] { rate->setChecked(step == playback_.speedStep()); });
  }
  speed_->setMenu(menu);
}

void Transport::setTimelineHeight(double pixels) {
  timelineHeight_ = pixels;
  const QMargins margins = layout()->contentsMargins();
  setFixedHeight(scaledPixels(pixels) + margins.top() + margins.bottom());
}

void Transport::setStepsShown(bool shown) {
  for (Pill* step : steps_) step->setVisible(shown);
}

void Transport::refresh() {
  const Duration time = session_.time().since_start();
  const bool isSlow = playback_.effectiveRate() < Playback::rates()[static_cast<std::size_t>(Playback::stepOfLife())];
  const bool isFine = playback_.isPlaying() ? isSlow : time.nanoseconds() % 10'000'000 != 0;
  time_->setText(tr("%1 s").arg(time.seconds(), 0, 'f', time.seconds() >= 1000 ? 1 : isFine ? 3 : 2));
  time_->setToolTip(tr("%1, event %2")
                        .arg(qt(to_text(session_.time(), Duration::microseconds(1))))
                        .arg(static_cast<qulonglong>(session_.event())));
  const QString reason = playback_.slowFor();
  speed_->setText(reason.isEmpty() ? tr("%1 speed").arg(Playback::rateText(playback_.rate())) : tr("slow motion"));
  speed_->setToolTip(reason.isEmpty() ? tr("Simulated seconds per real second (keys [ and ])") : reason);
  speed_->resize(speed_->sizeHint().boundedTo({scaledPixels(86), height()}));
}

void Transport::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), Look::instance().panel());
  painter.fillRect(0, 0, width(), 1, Look::instance().hairline());
}

}  // namespace orrery::gui
