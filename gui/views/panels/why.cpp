#include "views/panels/why.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QListView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

#include "run/run_file/sqlite.h"
#include "views/common/elided_lines.h"
#include "views/common/local_commands.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

namespace {

// A rail at the left joins cause and effect; what happened meanwhile stands beside it.
class WhyDelegate final : public QStyledItemDelegate {
 public:
  using QStyledItemDelegate::QStyledItemDelegate;

  void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
    const Look& look = Look::instance();
    const double s = look.scale();
    const QRectF where = option.rect;
    const bool isMeanwhile = index.data(WhyModel::meanwhileRole).toBool();
    const bool isFirst = index.row() == 0;
    const bool isLast = index.row() + 1 == index.model()->rowCount();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->fillRect(where,
                      option.state & QStyle::State_Selected ? option.palette.color(QPalette::Highlight) : look.panel());
    const double x = where.left() + 22 * s;
    const double y = where.top() + 15 * s;
    painter->setPen(QPen(look.hairline(), 2 * s));
    painter->drawLine(QPointF(x, isFirst ? y : where.top()), QPointF(x, isLast ? y : where.bottom()));
    const int hop = index.data(WhyModel::hopRole).toInt();
    const auto tone = static_cast<Tone>(index.data(WhyModel::toneRole).toInt());
    const QColor ink = look.ofSentence(tone);
    const double radius = (hop > 0 ? 10 : 4) * s;
    const QRectF disc(x - radius, y - radius, 2 * radius, 2 * radius);
    painter->setPen(QPen(hop > 0 ? textColourOf(picture::Ink::good) : ink, 1.5 * s));
    painter->setBrush(hop > 0 || isMeanwhile ? look.panel() : ink);
    painter->drawEllipse(disc);
    painter->setFont(shapeFont(11 * s, true));
    if (hop > 0) painter->drawText(disc, Qt::AlignCenter, QString::number(hop));

    const double left = where.left() + 42 * s;
    const double right = where.right() - 8 * s;
    const QRectF head(left, where.top() + 5 * s, right - left, 19 * s);
    painter->setFont(look.words(12));
    painter->setPen(look.quietInk());
    const QString time = index.data(WhyModel::timeRole).toString();
    painter->drawText(head, Qt::AlignVCenter | Qt::AlignLeft, time);
    const double timeWidth = painter->fontMetrics().horizontalAdvance(time) + 10 * s;
    painter->setPen(look.ink());
    painter->setFont(shapeFont(12 * s, true));
    painter->drawText(head.adjusted(timeWidth, 0, 0, 0), Qt::AlignVCenter | Qt::AlignLeft,
                      index.data(WhyModel::whoRole).toString());
    painter->setFont(look.words(11));
    painter->setPen(look.quietInk());
    painter->drawText(head, Qt::AlignVCenter | Qt::AlignRight,
                      isMeanwhile ? WhyModel::tr("meanwhile") : typeset(index.data(WhyModel::waitedRole).toString()));
    QRectF text(head.bottomLeft(), QPointF(right, where.bottom())), used;
    for (const auto& [role, pixels] : kParagraphs) {
      painter->setFont(look.words(pixels));
      painter->setPen(role != WhyModel::whatRole ? look.quietInk() : tone == Tone::failing ? ink : look.ink());
      painter->drawText(text, Qt::TextWordWrap, typeset(index.data(role).toString()), &used);
      text.setTop(used.bottom() + s);
    }
    painter->restore();
  }

  QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
    const Look& look = Look::instance();
    const QRect room(0, 0, std::max(80, option.rect.width() - qRound(50 * look.scale())), 10'000);
    int height = qRound(33 * look.scale());
    for (const auto& [role, pixels] : kParagraphs)
      if (const QString text = typeset(index.data(role).toString()); !text.isEmpty())
        height += QFontMetrics(look.words(pixels)).boundingRect(room, Qt::TextWordWrap, text).height();
    return {room.width(), height};
  }

 private:
  static constexpr std::pair<int, double> kParagraphs[] = {{WhyModel::whatRole, 13}, {WhyModel::fieldsRole, 11}};
};

}  // namespace

QAbstractItemDelegate* makeRailDelegate(QListView& list) { return new WhyDelegate(&list); }

WhyView::WhyView(RunSession& session, QWidget* parent) : QWidget(parent), session_(session) {
  setAccessibleName(tr("Why"));
  auto* rows = new QVBoxLayout(this);
  rows->setContentsMargins(0, 0, 0, 0);
  rows->setSpacing(4);
  auto* head = new QWidget(this);
  auto* line = new QHBoxLayout(head);
  line->setContentsMargins(12, 14, 12, 8);
  question_ = new QLabel(head);
  question_->setWordWrap(true);
  question_->setTextFormat(Qt::RichText);
  clear_ = new Pill(tr("Clear"), Pill::Style::outlined, head);
  clear_->setToolTip(hintOf(tr("Clear the causal chain"), QKeySequence(Qt::Key_Escape)));
  line->addWidget(question_, 1);
  line->addWidget(clear_);
  list_ = new QListView(this);
  list_->setModel(&model_);
  list_->setItemDelegate(makeRailDelegate(*list_));
  list_->setAccessibleName(tr("Causal chain, earliest cause first"));
  list_->setFrameShape(QFrame::NoFrame);
  list_->setResizeMode(QListView::Adjust);
  list_->setWordWrap(true);
  list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  rows->addWidget(head);
  rows->addWidget(list_, 1);
  auto* ask = new Pill(tr("Show the causes of the current event"), Pill::Style::outlined, this);
  auto* offer = new QHBoxLayout;
  offer->setContentsMargins(12, 0, 12, 0);
  offer->addWidget(ask, 0, Qt::AlignLeft);
  rows->addLayout(offer);
  const auto enable = [this, ask] { ask->setEnabled(session_.event() != RecordId{}); };
  enable();
  connect(&session_, &RunSession::moved, ask, enable);
  connect(ask, &Pill::clicked, this, [this] { session_.askWhy(session_.selectedEvent().value_or(session_.event())); });
  connect(&model_, &QAbstractItemModel::modelReset, ask, [this, ask] { ask->setVisible(model_.rowCount() == 0); });
  rows->addStretch();
  connect(clear_, &QToolButton::clicked, this, [this] { session_.askWhy(std::nullopt); });
  connect(list_->selectionModel(), &QItemSelectionModel::currentChanged, this, [this] {
    if (const auto event = selected(); event && !isFollowing_) {
      session_.selectEvent(*event);
      session_.seekEvent(*event);
    }
  });
  connect(&session_, &RunSession::chainChanged, this, &WhyView::refresh);
  connect(&Look::instance(), &Look::changed, this, &WhyView::restyle);
  makeCommands();
  restyle();
  refresh();
  // Again once the list has its size.
  QTimer::singleShot(0, list_, &QListView::scrollToBottom);
}

void WhyView::makeCommands() {
  list_->setContextMenuPolicy(Qt::ActionsContextMenu);
  addLocalCommand(*list_, tr("Go to this cause"), QKeySequence(Qt::Key_Return), [this] {
    if (const auto event = selected()) session_.seekEvent(*event);
  });
  addLocalCommand(*list_, tr("Show the causes of this event"), QKeySequence(Qt::Key_W), [this] {
    if (const auto event = selected()) session_.askWhy(*event);
  });
  addLocalCommand(*list_, tr("Clear the causal chain"), Qt::Key_Escape, [this] { session_.askWhy(std::nullopt); });
}

std::optional<RecordId> WhyView::selected() const {
  const QModelIndex index = list_->currentIndex();
  if (!index.isValid()) return std::nullopt;
  return RecordId{index.data(WhyModel::eventRole).toULongLong()};
}

void WhyView::refresh() {
  isFollowing_ = true;
  try {
    model_.show(session_.file(), session_.chain(), session_.teller());
  } catch (const SqliteError&) {
    // The session says what is wrong with the file.
  }
  isFollowing_ = false;
  const int rows = model_.rowCount();
  clear_->setVisible(rows > 0);
  list_->setVisible(rows > 0);
  const QString heading = QStringLiteral("<big style='font-weight:600'>%1</big><br>%2");
  if (rows == 0)
    return question_->setText(heading.arg(tr("What caused an event?"),
                                          tr("Follow any event back through the messages and timers that led to it. "
                                             "Choose “Why?” on a node's card, or select an event and press W.")));
  const QString time = model_.index(rows - 1).data(WhyModel::timeRole).toString();
  question_->setText(heading.arg(tr("Causes of the event at %1").arg(time), tr("Messages are numbered as on the stage.")));
  // What was asked about, with what led to it directly.
  list_->scrollToBottom();
}

void WhyView::restyle() {
  question_->setFont(Look::instance().words(12));
  list_->doItemsLayout();
}

}  // namespace orrery::gui
