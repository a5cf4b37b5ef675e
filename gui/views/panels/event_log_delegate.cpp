#include "views/panels/event_log_delegate.h"

#include <QAbstractItemView>
#include <QPainter>

#include "models/event_log.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

// A sign for each relation, so that it is not told by colour alone.
QString signOf(EventLogModel::Relation relation) {
  switch (relation) {
    case EventLogModel::Relation::none: return {};
    case EventLogModel::Relation::cause: return QString::fromUtf8("←");
    case EventLogModel::Relation::effect: return QString::fromUtf8("→");
    case EventLogModel::Relation::chain: return QString::fromUtf8("●");
  }
  return {};
}

}  // namespace

void EventLogDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
  const Look& look = Look::instance();
  const double s = look.scale();
  const QRect& where = option.rect;
  const bool isSelected = option.state & QStyle::State_Selected;
  const bool isCurrent = index.data(EventLogModel::currentRole).toBool();
  const bool isStory = index.data(EventLogModel::storyRole).toBool();
  painter->save();
  painter->fillRect(where, isSelected  ? option.palette.color(QPalette::Highlight)
                           : isCurrent ? look.hairline()
                                       : look.panel());
  painter->fillRect(where.left(), where.bottom(), where.width(), 1, look.hairline());

  // The drawer is narrow, so the sentence has a line of its own. Each cell paints its part of the whole row.
  painter->setClipRect(where);
  const auto* table = qobject_cast<const QAbstractItemView*>(option.widget);
  const int width = table != nullptr ? table->viewport()->width() : where.right(), indent = qRound(20 * s);
  const QRect upper(indent, where.top() + qRound(4 * s), width - indent, qRound(16 * s));
  const auto write = [&](const QRect& box, const QFont& font, const QColor& ink, const QString& text) {
    painter->setFont(font);
    painter->setPen(ink);
    painter->drawText(box, Qt::AlignVCenter, QFontMetrics(font).elidedText(text, Qt::ElideRight, box.width()));
  };
  const auto textOf = [&](int column) { return index.siblingAtColumn(column).data().toString(); };
  const auto relation = static_cast<EventLogModel::Relation>(index.data(EventLogModel::relationRole).toInt());
  write(upper.translated(-qRound(16 * s), 0), look.words(11), look.ink(),
        isCurrent ? QString::fromUtf8("▸") : signOf(relation));
  write(upper, look.words(11), isSelected ? look.ink() : look.quietInk(),
        textOf(EventLogModel::timeColumn) + QStringLiteral("   ") + textOf(EventLogModel::nodeColumn));
  const auto tone = static_cast<Tone>(index.data(EventLogModel::toneRole).toInt());
  QFont font = look.words(12.5);
  if (isStory) font.setWeight(QFont::DemiBold);
  // Details that do not fit are left to the tooltip.
  const QString what = textOf(EventLogModel::whatColumn);
  write(upper.translated(0, upper.height()), font, look.of(tone),
        QFontMetrics(font).horizontalAdvance(what) > upper.width() ? what.section(" (", 0, 0) : what);
  painter->restore();
}

}  // namespace orrery::gui
