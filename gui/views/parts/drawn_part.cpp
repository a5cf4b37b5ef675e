#include "views/parts/drawn_part.h"

#include <algorithm>
#include <array>

#include <QMenu>
#include <QProgressBar>
#include <QTextDocument>
#include <QTimer>

#include "base/core/check.h"
#include "models/qt_text.h"
#include "views/common/elided_lines.h"
#include "views/common/flow_layout.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"
#include "views/common/text_blocks.h"
#include "views/parts/drawn_field.h"
#include "views/parts/drawn_grid.h"
#include "views/parts/drawn_tile.h"
#include "views/parts/part_buttons.h"

namespace orrery::gui {

namespace {

using screens::Part;

class DrawnText final : public DrawnPart {
 public:
  DrawnText(const Part& part, QWidget& parent) : DrawnPart(part, new QLabel(&parent)) {
    label().setTextFormat(Qt::PlainText);
    label().setWordWrap(true);
    label().setMinimumWidth(1);
    if (part.type == Part::Type::lead) label().setAlignment(Qt::AlignTop);
    QObject::connect(&Look::instance(), &Look::changed, &label(), [this] { restyle(); });
  }

  void update(const Part& part) override {
    label().setText(typeset(qt(part.text)));
    const Style wanted{part.type, part.shade, part.is_strong};
    if (std::exchange(style_, wanted) != wanted) restyle();
  }

 private:
  using Style = std::tuple<Part::Type, screens::Shade, bool>;

  QLabel& label() const { return static_cast<QLabel&>(widget()); }
  void restyle() {
    const auto [type, shade, isStrong] = style_;
    const bool isHeading = type != Part::Type::text;
    label().setStyleSheet(QStringLiteral("color: %1").arg(textColourOf(inkOf(shade)).name()));
    const QFont font = shapeFont(scaledPixels(isHeading                        ? 14
                                              : shade == screens::Shade::quiet ? 12
                                                                               : 13),
                                 isHeading || isStrong);
    label().setFont(font);
    if (type == Part::Type::lead) label().setMinimumHeight(2 * QFontMetrics(font).lineSpacing() + 1);
  }

  Style style_{Part::Type::cell, {}, false};
};

Pill::Style styleOf(const Part& button) {
  if (button.type == Part::Type::tab) return Pill::Style::tab;
  return button.shade == screens::Shade::quiet ? Pill::Style::small : Pill::Style::outlined;
}

class DrawnButton final : public DrawnPart {
 public:
  DrawnButton(const Part& part, QWidget& parent, const PartActions& act)
      : DrawnPart(part, new Pill(QString(), styleOf(part), &parent)), act_(act) {
    pill().setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    if (part.shade == screens::Shade::quiet) pill().setInk(picture::Ink::serving);
    if (part.type == Part::Type::menu)
      pill().setMenu(new QMenu(&pill()));
    else
      QObject::connect(&pill(), &Pill::clicked, &pill(), [act, id = qt(part.id)] { act.click(id); });
  }

  void update(const Part& part) override {
    QMenu* menu = pill().menu();
    pill().setText(withoutMnemonic(qt(menu == nullptr ? part.text : part.text + " ▾")));
    pill().setAccessibleName(qt(part.detail));
    pill().setPrimary(part.is_strong);
    describePart(pill(), part);
    pill().setEnabled(part.is_enabled() || menu != nullptr);
    if (menu == nullptr || menu->isVisible()) return;
    menu->clear();
    for (const Part& entry : part.parts)
      menu->addAction(withoutMnemonic(qt(entry.text)), menu, [act = act_, id = qt(entry.id)] { act.click(id); });
  }

 private:
  Pill& pill() const { return static_cast<Pill&>(widget()); }

  PartActions act_;
};

class DrawnLink final : public DrawnPart {
 public:
  DrawnLink(const Part& part, QWidget& parent, const PartActions& act) : DrawnPart(part, new LinkButton(&parent)) {
    QObject::connect(&link(), &LinkButton::clicked, &link(), [act, id = qt(part.id)] { act.click(id); });
  }

  void update(const Part& part) override { link().setPart(part); }

 private:
  LinkButton& link() const { return static_cast<LinkButton&>(widget()); }
};

class DrawnTile final : public DrawnPart {
 public:
  DrawnTile(const Part& part, QWidget& parent, const PartActions& act) : DrawnPart(part, new TileButton(&parent)) {
    const QString id = qt(part.id);
    QObject::connect(&tile(), &TileButton::clicked, &tile(), [act, id] { act.click(id); });
    QObject::connect(&tile(), &TileButton::dragged, &tile(),
                     [act, id](QPoint at, bool isReleased) { act.drag(id, at, isReleased); });
  }

  void update(const Part& part) override {
    tile().setPart(part);
    if (part.is_draggable) tile().setCursor(Qt::OpenHandCursor);
    if (part.tip.empty()) tile().setAccessibleDescription(qt(part.detail + " " + part.badge).trimmed());
  }

 private:
  TileButton& tile() const { return static_cast<TileButton&>(widget()); }
};

class DrawnProgress final : public DrawnPart {
 public:
  DrawnProgress(const Part& part, QWidget& parent) : DrawnPart(part, new QProgressBar(&parent)) {
    bar().setAccessibleName(qt(part.text));
    bar().setTextVisible(false);
    bar().setFixedHeight(4);
    QSizePolicy policy = bar().sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    bar().setSizePolicy(policy);
  }

  void update(const Part& part) override {
    bar().setValue(qRound(bar().maximum() * part.share));
    bar().setVisible(part.share >= 0);
    const QString chunk =
        QStringLiteral("QProgressBar::chunk { background: %1; }").arg(colourOf({inkOf(part.shade)}).name());
    if (const QString style = part.shade == screens::Shade::plain ? QString() : chunk; style != bar().styleSheet())
      bar().setStyleSheet(style);
  }

 private:
  QProgressBar& bar() const { return static_cast<QProgressBar&>(widget()); }
};

QLayout& groupLayout(Part::Type type, QWidget& box) {
  if (type == Part::Type::buttons) return *new FlowLayout(&box);
  if (type == Part::Type::tiles) return *new TileLayout(&box);
  if (type == Part::Type::columns) return *new ColumnsLayout(&box);
  auto* layout = new QBoxLayout(type == Part::Type::line ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom, &box);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(6);
  return *layout;
}

// Parts in a layout, without a frame.
class DrawnGroup final : public DrawnPart {
 public:
  DrawnGroup(const Part& part, QWidget& parent, const PartActions& act)
      : DrawnPart(part, new QWidget(&parent)), parts_(groupLayout(part.type, widget()), act) {
    widget().setAccessibleName(qt(part.text));
  }

  void update(const Part& part) override {
    parts_.update(part.parts);
    widget().setVisible(!part.parts.empty());
    if (part.type != Part::Type::line || part.parts.empty()) return;
    static_cast<QBoxLayout*>(widget().layout())->setStretch(0, 1);
    for (int i = 1; i < widget().layout()->count(); ++i)
      if (auto* label = qobject_cast<QLabel*>(widget().layout()->itemAt(i)->widget())) {
        label->setWordWrap(false);
        label->setMinimumWidth(0);
      }
  }

 private:
  DrawnParts parts_;
};

// A card or a frame.
class DrawnCard final : public DrawnPart {
 public:
  DrawnCard(const Part& part, QWidget& parent, const PartActions& act)
      : DrawnPart(part, new CardFrame(&parent)),
        parts_(groupLayout(part.type, widget()), part.type == Part::Type::card ? onceSettled(act) : act) {
    card().setAccessibleName(qt(part.text));
    card().layout()->setContentsMargins(13, 10, 13, 11);
    card().layout()->setSpacing(4);
  }

  void update(const Part& part) override {
    card().setLooks(part.shade, part.is_current);
    parts_.update(part.parts);
  }

 private:
  CardFrame& card() const { return static_cast<CardFrame&>(widget()); }
  PartActions onceSettled(PartActions act) const {
    act.click = [frame = &card(), click = act.click](const QString& id) {
      if (frame->isSettled()) click(id);
    };
    return act;
  }

  DrawnParts parts_;
};

class DrawnFold final : public DrawnPart {
 public:
  DrawnFold(const Part& part, QWidget& parent, const PartActions& act)
      : DrawnPart(part, new QWidget(&parent)),
        toggle_(new Pill(QString(), Pill::Style::small, &widget())),
        rows_(new QWidget(&widget())),
        parts_(groupLayout(part.type, *rows_), act) {
    QLayout& column = groupLayout(part.type, widget());
    column.addWidget(toggle_);
    column.addWidget(rows_);
    rows_->layout()->setContentsMargins(14, 0, 0, 8);
    rows_->hide();
    QObject::connect(toggle_, &Pill::clicked, toggle_, [this] { setOpen(rows_->isHidden()); });
  }

  void update(const Part& part) override {
    title_ = withoutMnemonic(qt(part.text));
    parts_.update(part.parts);
    setOpen(!rows_->isHidden());
  }

 private:
  void setOpen(bool isOpen) {
    rows_->setVisible(isOpen);
    toggle_->setText((isOpen ? QStringLiteral("− ") : QStringLiteral("+ ")) + title_);
  }

  Pill* toggle_;
  QWidget* rows_;
  DrawnParts parts_;
  QString title_;
};

}  // namespace

DrawnPart::DrawnPart(const Part& part, QWidget* widget) : widget_(widget), type_(part.type), id_(part.id) {
  widget_->setObjectName(qt(id_));
}

DrawnPart::~DrawnPart() { delete widget_; }

std::unique_ptr<DrawnPart> DrawnPart::make(const Part& part, QWidget& parent, const PartActions& act) {
  using enum Part::Type;
  switch (part.type) {
    case text:
    case heading:
    case lead: return std::make_unique<DrawnText>(part, parent);
    case button:
    case tab:
    case menu: return std::make_unique<DrawnButton>(part, parent, act);
    case link: return std::make_unique<DrawnLink>(part, parent, act);
    case progress: return std::make_unique<DrawnProgress>(part, parent);
    case line:
    case buttons:
    case columns:
    case tiles:
    case column: return std::make_unique<DrawnGroup>(part, parent, act);
    case tile: return std::make_unique<DrawnTile>(part, parent, act);
    case field: return makeDrawnField(part, parent, act);
    case frame:
    case card: return std::make_unique<DrawnCard>(part, parent, act);
    case fold: return std::make_unique<DrawnFold>(part, parent, act);
    case table:
    case map:
    case small_map:
    case matrix:
    case row:
    case cell: break;
  }
  ORRERY_CHECK(part.type != row && part.type != cell, "rows and cells are parts of a grid");
  return std::make_unique<DrawnGrid>(part, parent, act);
}

void DrawnParts::update(const screens::Parts& parts) {
  std::vector<std::unique_ptr<DrawnPart>> earlier = std::exchange(drawn_, {});
  bool hasSameOrder = earlier.size() == parts.size();
  for (const Part& part : parts) {
    const auto kept =
        std::ranges::find_if(earlier, [&](const auto& one) { return one != nullptr && one->canShow(part); });
    hasSameOrder = hasSameOrder && kept - earlier.begin() == std::ssize(drawn_);
    if (kept != earlier.end()) {
      drawn_.push_back(std::move(*kept));
    } else {
      drawn_.push_back(DrawnPart::make(part, *layout_.parentWidget(), act_));
      drawn_.back()->widget().show();
    }
    drawn_.back()->update(part);
  }
  if (hasSameOrder) return;
  earlier.clear();
  while (const QLayoutItem* item = layout_.takeAt(0)) delete item;
  for (const auto& one : drawn_) layout_.addWidget(&one->widget());
}

picture::Ink inkOf(screens::Shade shade) {
  using picture::Ink;
  constexpr std::array kInks{Ink::text, Ink::quiet, Ink::good, Ink::slow, Ink::refusing, Ink::refusing};
  return kInks.at(static_cast<std::size_t>(shade));
}

void describePart(QWidget& widget, const Part& part) {
  const QString words = qt(part.disabled_reason.empty() ? part.tip : part.disabled_reason);
  if (words == widget.accessibleDescription()) return;
  widget.setAccessibleDescription(words);
  // As rich text it is wrapped, and a user's text is not taken for markup.
  widget.setToolTip(words.isEmpty() ? words : Qt::convertFromPlainText(words, Qt::WhiteSpaceNormal));
}

}  // namespace orrery::gui
