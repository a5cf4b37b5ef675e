#include "models/why.h"

#include "models/qt_text.h"
#include "view/event_prose.h"

namespace orrery::gui {

void WhyModel::show(const run_file::RunFile& file, const run_file::Chain& chain, run_file::EventTeller& teller) {
  beginResetModel();
  lines_.clear();
  const auto add = [&](const run_file::Event& event) -> Line& {
    return lines_.emplace_back(
        Line{event.record.id, event.record.time, view::proseOf(file, teller, event), qt(view::messageFieldsOf(event))});
  };
  std::optional<Instant> before;
  for (int hops = 0; const run_file::Cause& cause : chain.causes) {
    for (const run_file::Event& event : cause.meanwhile) add(event).isMeanwhile = true;
    Line& line = add(cause.event);
    const RecordKind kind = cause.event.record.kind;
    if (kind == RecordKind::delivered || kind == RecordKind::dropped) line.hop = ++hops;
    if (before && *before < line.time) line.waited = tr("%1 later").arg(qt(to_text(line.time - *before)));
    if (chain.goes_further_back && !before) line.told.text += ", after similar events";
    before = line.time;
  }
  endResetModel();
}

int WhyModel::rowCount(const QModelIndex& parent) const {
  return parent.isValid() ? 0 : static_cast<int>(lines_.size());
}

QVariant WhyModel::data(const QModelIndex& index, int role) const {
  if (!index.isValid()) return {};
  const Line& line = lines_[static_cast<std::size_t>(index.row())];
  const QString time = QString::fromStdString(to_text(line.time));
  QString what = qt(line.told.text);
  switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
      return (line.isMeanwhile ? tr("meanwhile: ") : QString()) + time + " " + QString::fromStdString(line.told.who) +
             " " + what;
    case Qt::ToolTipRole: return tr("Enter: go to the event. W: show its causes");
    case eventRole: return static_cast<qulonglong>(line.event);
    case timeRole: return time;
    case whoRole: return QString::fromStdString(line.told.who);
    case whatRole: return what;
    case fieldsRole: return QString(line.fields).replace(": ", ":\u00a0");
    case hopRole: return line.hop;
    case toneRole: return static_cast<int>(line.told.tone);
    case meanwhileRole: return line.isMeanwhile;
    case waitedRole: return line.waited;
    default: return {};
  }
}

}  // namespace orrery::gui
