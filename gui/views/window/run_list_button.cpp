#include "views/window/run_list_button.h"

#include <QMenu>

#include "models/qt_text.h"
#include "presenters/branches.h"

namespace orrery::gui {

namespace {

// It ends after a word. The list has the whole name.
QString shortRunName(const QString& name) {
  constexpr qsizetype kLettersMax = 56;
  const qsizetype end = name.lastIndexOf(u' ', kLettersMax);
  return withoutMnemonic(name.size() <= kLettersMax ? name
                                                    : name.left(end > 0 ? end : kLettersMax) + QStringLiteral(" …"));
}

}  // namespace

RunListButton::RunListButton(Branches& branches, int shown, QWidget* parent)
    : Pill(tr("▾ Run: %1").arg(shortRunName(qt(branches.runs().name_of(shown)))), Style::outlined, parent),
      branches_(branches),
      shown_(shown) {
  setAccessibleName(tr("Run"));
  setAccessibleDescription(qt(branches.runs().name_of(shown)));
  setMenu(new QMenu(this));
  menu()->setToolTipsVisible(true);
  connect(menu(), &QMenu::aboutToShow, this, &RunListButton::fill);
}

void RunListButton::fill() {
  qDeleteAll(menu()->findChildren<QMenu*>());
  menu()->clear();
  auto* others = new QMenu(tr("Compare with"), menu());
  for (const screens::RunList::Entry& entry : branches_.runs().entries(shown_)) {
    const QString name = withoutMnemonic(qt(entry.name));
    QAction* choice = menu()->addAction(name, this, [this, entry] {
      if (!entry.is_shown) emit chosen(entry);
    });
    choice->setCheckable(true);
    choice->setChecked(entry.is_shown);
    if (!entry.id) continue;
    const int branch = *entry.id;
    if (branches_.parentOf(branch)) choice->setToolTip(capitalised(branches_.name(branch)).toHtmlEscaped());
    if (entry.is_shown) continue;
    others->addAction(name, this,
                      [this, branch] { emit comparisonWanted(std::min(branch, shown_), std::max(branch, shown_)); });
  }
  menu()->addSeparator();
  menu()->addMenu(others)->setEnabled(!others->isEmpty());
  menu()->addActions(commands_);
}

}  // namespace orrery::gui
