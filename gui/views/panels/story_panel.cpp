#include "views/panels/story_panel.h"

#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>
#include <QVBoxLayout>

#include "models/qt_text.h"
#include "presenters/run_session.h"
#include "scenario/editing/knob_values.h"
#include "screens/words.h"
#include "view/comparison/changed_example.h"
#include "views/common/knob_form.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/text_blocks.h"
#include "views/common/typed_value.h"

namespace orrery::gui {

namespace {

QVBoxLayout& columnOf(QScrollArea& drawer) {
  drawer.setWidgetResizable(true);
  drawer.setFrameShape(QFrame::NoFrame);
  drawer.setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  auto* content = new QWidget(&drawer);
  content->setBackgroundRole(QPalette::Base);
  auto* column = new QVBoxLayout(content);
  column->setContentsMargins(24, 20, 20, 16);
  column->setSpacing(10);
  drawer.setWidget(content);
  return *column;
}

QLabel* addParagraph(QVBoxLayout& column, const QString& words, double pixels, QFont::Weight weight = QFont::Normal) {
  auto* label = new QLabel(words);
  label->setWordWrap(true);
  label->setMinimumWidth(1);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  followLook(*label, [label, pixels, weight] {
    QFont font = Look::instance().words(pixels);
    font.setWeight(weight);
    label->setFont(font);
  });
  column.addWidget(label);
  return label;
}

}  // namespace

StoryPanel::StoryPanel(const run_file::Head& head, QAction* play, QWidget* parent) : QScrollArea(parent) {
  setAccessibleName(tr("Story"));
  QVBoxLayout& column = columnOf(*this);
  addParagraph(column, qt(head.title.empty() ? head.scenario : head.title), 18, QFont::DemiBold)
      ->setContentsMargins(0, 0, 24, 0);
  name_ = addParagraph(column, {}, 12);
  name_->hide();
  name_->setForegroundRole(QPalette::PlaceholderText);
  if (!head.overrides.empty() || view::hasOriginalSetAside(head.source))
    addParagraph(column, tr("Changed run: the story describes the original."), 12, QFont::DemiBold);
  const QString story = qt(head.story).simplified().toHtmlEscaped();
  addParagraph(column, QStringLiteral("<p style='line-height:125%'>") + story, 14)->setTextFormat(Qt::RichText);
  auto* start = new Pill(tr("Play (Space)"), Pill::Style::outlined, this);
  connect(start, &Pill::clicked, play, &QAction::trigger);
  connect(play, &QAction::changed, start, [start, play] { start->setText(tr("%1 (Space)").arg(play->text())); });
  column.addWidget(start);
  column.addStretch(1);
}

void StoryPanel::showSavedAs(const QString& file) {
  name_->setText(tr("saved as %1").arg(file));
  name_->show();
}

SettingsPanel::SettingsPanel(const run_file::Head& head, const std::vector<Knob>& knobs, QWidget* parent)
    : QScrollArea(parent), order_(orderOf(head)), column_(&columnOf(*this)) {
  setAccessibleName(tr("Settings"));
  addParagraph(*column_, tr("Settings"), 15, QFont::DemiBold);
  addParagraph(*column_, tr("Each change reruns the scenario."), 13)->setForegroundRole(QPalette::PlaceholderText);
  if (const auto values = editing::knobValues(head.source, knobs, head.variant, head.overrides); values && !knobs.empty()) {
    auto* form = new KnobForm(tr("reruns the scenario"), this);
    form->setKnobs(*values);
    connect(form, &KnobForm::turned, this, &SettingsPanel::want);
    form->setContentsMargins(0, 10, 0, 10);
    column_->addWidget(form);
  }
  addSeed(*column_);
  column_->addStretch(1);
}

void SettingsPanel::addLoad(QWidget* slider) { column_->insertWidget(2, slider); }

void SettingsPanel::addAllSettings(QAction* action) {
  column_->insertSpacing(column_->count() - 1, 10);
  column_->insertWidget(column_->count() - 1, new Pill(action, Pill::Style::outlined, this));
}

void SettingsPanel::want(const QString& path, const QString& value) {
  RunOrder order = order_;
  order.set.removeIf([&](const QString& change) { return change.startsWith(path + QLatin1Char('=')); });
  if (!value.isEmpty()) order.set << path + QLatin1Char('=') + value;
  emit runWanted(order);
}

void SettingsPanel::addSeed(QVBoxLayout& column) {
  addParagraph(column, tr("Seed"), 13, QFont::DemiBold);
  addParagraph(column, qt(screens::word("seedHelp")), 13)->setForegroundRole(QPalette::PlaceholderText);
  auto* row = new QHBoxLayout;
  auto* seed = new QLineEdit(QString::number(order_.seed), this);
  seed->setAccessibleName(tr("Seed"));
  seed->setToolTip(tr("Random seed. Press Enter to rerun the scenario with this seed"));
  auto* again = new Pill(tr("Next seed"), Pill::Style::outlined, this);
  again->setToolTip(tr("Rerun the scenario with the next seed"));
  QLabel* error = makeTextLabel(tr("A seed is a whole number, such as 7."), picture::Ink::refusing);
  const auto showSeed = [this, seed] { seed->setText(QString::number(order_.seed)); };
  const auto run = [this, showSeed](std::uint64_t number) {
    if (std::exchange(order_.seed, number) == number) return;
    showSeed();
    emit runWanted(order_);
  };
  const auto commit = [seed, error, run]() -> QWidget* {
    bool isNumber = false;
    const qulonglong number = seed->text().trimmed().toULongLong(&isNumber);
    error->setVisible(!isNumber);
    if (isNumber) run(number);
    return isNumber ? nullptr : seed;
  };
  connect(seed, &QLineEdit::returnPressed, this, commit);
  connect(seed, &QLineEdit::textChanged, error, &QWidget::hide);
  commitBeforeActions(*seed, {commit, showSeed});
  connect(again, &Pill::clicked, this, [this, run] { run(order_.seed + 1); });
  row->addWidget(seed, 1);
  row->addWidget(again);
  column.addLayout(row);
  column.addWidget(error);
  error->hide();
}

}  // namespace orrery::gui
