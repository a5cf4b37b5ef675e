#include "views/build/block_palette.h"

#include <QAbstractButton>
#include <QGridLayout>
#include <QLabel>
#include <QScrollArea>
#include <QSplitter>

#include "models/qt_text.h"
#include "views/build/drag_tile.h"
#include "views/build/settings_card.h"
#include "views/common/elided_label.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

namespace {

using picture::Ink;

class Tile final : public DragTile {
 public:
  Tile(const QString& label, const QString& tip, Ink ink, QGridLayout& grid) : DragTile(label, tip), ink_(ink) {
    setCursor(ink == Ink::none ? Qt::PointingHandCursor : Qt::OpenHandCursor);
    followLook(*this, [this] { setFixedHeight(scaledPixels(28)); });
    const int place = grid.count();
    grid.addWidget(this, place / 2, place % 2);
  }

 protected:
  void paintEvent(QPaintEvent* /*event*/) override {
    const Look& look = Look::instance();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setOpacity(isEnabled() ? 1 : 0.45);
    const picture::Colour tint{ink_ == Ink::none ? Ink::quiet : ink_};
    painter.setPen(hasFocus() ? QPen(look.of(Tone::serving), 2)
                              : QPen(colourOf({tint.ink, 0, ink_ == Ink::none ? 0.3 : 0.5})));
    painter.setBrush(colourOf({tint.ink, 0, (ink_ == Ink::none ? 0 : 0.09) + (underMouse() ? 0.12 : 0)}));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 7, 7);
    painter.setPen(look.ink());
    QFont words = look.words(12);
    words.setWeight(QFont::Medium);
    painter.setFont(words);
    painter.drawText(rect(), Qt::AlignCenter, painter.fontMetrics().elidedText(text(), Qt::ElideRight, width() - 6));
  }

 private:
  Ink ink_;
};

void addActionTile(QAction* action, QGridLayout& grid) {
  auto* tile = new Tile(action->iconText(), action->toolTip(), Ink::none, grid);
  QObject::connect(tile, &QAbstractButton::clicked, action, &QAction::trigger);
}

}  // namespace

BlockPalette::BlockPalette(const QList<QAction*>& ofDocument, QAction* moreKinds, QAction* morePatterns,
                           const QList<QAction*>& ofTests, QWidget& text, QWidget* parent)
    : QWidget(parent),
      name_(new ElidedLabel(this)),
      note_(new QLabel(this)),
      text_(text),
      tiles_(new QScrollArea(this)) {
  setAccessibleName(tr("Palette"));
  auto* tools = new QHBoxLayout;
  tools->setSpacing(0);
  tools->setContentsMargins(0, 6, 0, 10);
  for (QAction* action : ofDocument) tools->addWidget(new Pill(action, Pill::Style::flat, this));
  tools->addStretch();
  auto* tiles = new QWidget;
  auto* sections = new QVBoxLayout(tiles);
  sections->setContentsMargins(0, 0, 0, 0);
  sections->setSpacing(4);
  for (const auto& [type, title, ink] :
       {std::tuple(Block::Type::group, tr("Parts: drag onto the stage"), Ink::serving),
        std::tuple(Block::Type::pattern, tr("Patterns: drag onto a line or a card"), Ink::good),
        std::tuple(Block::Type::fault, tr("Faults: drag onto a node"), Ink::refusing)}) {
    QGridLayout& grid = addSection(*sections, title);
    for (const Block& block : paletteBlocks()) {
      if (block.type != type) continue;
      auto* tile = new Tile(qt(block.label), qt(block.help), ink, grid);
      connect(tile, &QAbstractButton::clicked, this, [this, block] { emit dropped(block, std::nullopt); });
      tile->onDrag = [this, block](QPoint at, bool isReleased) {
        isReleased ? emit dropped(block, at) : emit dragged(at);
      };
    }
    if (type == Block::Type::group) addActionTile(moreKinds, grid);
    if (type == Block::Type::pattern) addActionTile(morePatterns, grid);
  }
  QGridLayout& tests = addSection(*sections, tr("Test and compare"));
  for (QAction* action : ofTests) addActionTile(action, tests);
  sections->addStretch();

  tiles_->setWidgetResizable(true);
  tiles_->setFrameShape(QFrame::NoFrame);
  tiles_->setFocusPolicy(Qt::NoFocus);
  tiles->setBackgroundRole(QPalette::Base);
  tiles_->setWidget(tiles);
  note_->setTextFormat(Qt::PlainText);
  note_->setWordWrap(true);
  note_->setAccessibleName(tr("Next step"));
  note_->setObjectName(QStringLiteral("note"));
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(12, 0, 12, 12);
  column->setSpacing(2);
  column->addWidget(name_);
  column->addLayout(tools);
  column->addWidget(tiles_, 1);
  column->addWidget(&text_, 1);
  column->addWidget(note_);
  followLook(*this, [this] {
    followText();
    name_->setFixedHeight(scaledPixels(44));
    name_->setFont(shapeFont(scaledPixels(14), true));
  });
}

QGridLayout& BlockPalette::addSection(QVBoxLayout& column, const QString& title) {
  auto* heading = new QLabel(title);
  heading->setForegroundRole(QPalette::PlaceholderText);
  heading->setContentsMargins(2, 7, 0, 0);
  followLook(*heading, [heading] { heading->setFont(Look::instance().words(12)); });
  auto* grid = new QGridLayout;
  grid->setSpacing(3);
  column.addWidget(heading);
  column.addLayout(grid);
  return *grid;
}

void BlockPalette::followText() {
  const bool showsText = !text_.isHidden(), showedText = std::exchange(showsText_, showsText);
  if (showsText && !showedText) setNote({});
  tiles_->setVisible(!showsText && !showsCard_);
  setMinimumWidth(scaledPixels(272));
  setMaximumWidth(showsText ? QWIDGETSIZE_MAX : minimumWidth());
  const int wide = showsText ? std::min(scaledPixels(760), window()->width() * 2 / 5) : minimumWidth();
  if (auto* columns = qobject_cast<QSplitter*>(parentWidget()); columns != nullptr && !(showsText && showedText))
    columns->setSizes({wide, window()->width() - wide});
}

void BlockPalette::showCard(SettingsCard& card) {
  const auto follow = [this](bool isShown) {
    showsCard_ = isShown;
    followText();
  };
  follow(true);
  setNote({});
  static_cast<QBoxLayout*>(layout())->insertWidget(layout()->indexOf(tiles_), &card, 1);
  connect(&card, &SettingsCard::closing, this, [follow] { follow(false); });
}

void BlockPalette::setDocument(const QString& name, bool isModified) {
  name_->setText(isModified ? tr("%1 (not saved)").arg(name) : name);
}

void BlockPalette::setNote(const QString& note, bool isError) {
  note_->setText(note);
  note_->setVisible(!note.isEmpty());
  const QColor tint = colourOf({isError ? Ink::refusing : Ink::serving, 0, 0.12});
  note_->setStyleSheet(QStringLiteral("background: %1").arg(tint.name(QColor::HexArgb)));
}

void BlockPalette::paintEvent(QPaintEvent* /*event*/) {
  QPainter painter(this);
  painter.fillRect(rect(), Look::instance().panel());
  for (const int y : {scaledPixels(46) - 1, layout()->itemAt(1)->geometry().bottom() - 3})
    painter.fillRect(0, y, width(), 1, Look::instance().hairline());
}

}  // namespace orrery::gui
