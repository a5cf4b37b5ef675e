#include "views/build/load_slider.h"

#include <cmath>

#include <QGridLayout>
#include <QLabel>
#include <QSlider>

#include "models/qt_text.h"
#include "screens/words.h"
#include "views/common/local_commands.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/panels/story_panel.h"
#include "views/window/run_room.h"

namespace orrery::gui {

constexpr int kStepsPerDoubling = 4;

LoadSlider::LoadSlider(RunRoom& room, EditorDesk& desk, Memory& memory)
    : desk_(desk), memory_(memory), slider_(new QSlider(Qt::Horizontal, this)), level_(new QLabel(this)) {
  const std::optional<Scenario>& scenario = room.scenario();
  const editing::LoadLevel load = scenario ? editing::loadLevelOf(*scenario) : editing::LoadLevel();
  room.settings().addLoad(this);
  setVisible(load.amount > 0);
  if (load.amount <= 0) return;
  // The scale starts anew if another edit has taken the load beyond it.
  if (load.amount > 33 * memory_.usual || load.amount < memory_.usual / 5) memory_.usual = load.amount;
  const int position = qRound(kStepsPerDoubling * std::log2(load.amount / memory_.usual));
  slider_->setRange(-2 * kStepsPerDoubling, 5 * kStepsPerDoubling);
  slider_->setValue(position);
  slider_->setPageStep(kStepsPerDoubling);
  slider_->setTracking(false);
  slider_->setFocusPolicy(Qt::TabFocus);
  slider_->setAccessibleName(tr("Total load"));
  slider_->setToolTip(qt(screens::word("loadHelp")));
  level_->setText(qt(load.text));
  auto* title = new QLabel(tr("Total load"), this);
  auto* grid = new QGridLayout(this);
  grid->setContentsMargins(0, 10, 0, 0);
  grid->addWidget(title, 0, 0);
  grid->addWidget(level_, 0, 1, Qt::AlignRight);
  grid->addWidget(slider_, 1, 0, 1, 2);
  followLook(*title, [title] { title->setFont(Look::instance().heading(13)); });
  addLocalCommand(*slider_, tr("Less load"), Qt::Key_Left, [this] { slider_->setValue(slider_->value() - 1); });
  addLocalCommand(*slider_, tr("More load"), Qt::Key_Right, [this] { slider_->setValue(slider_->value() + 1); });
  connect(slider_, &QSlider::sliderMoved, this, [this](int to) { std::ignore = textAt(to); });
  connect(slider_, &QSlider::valueChanged, this, [this](int to) {
    const EditedText text = textAt(to);
    memory_.written = qt(text.value_or(""));
    memory_.hadFocus = slider_->hasFocus();
    emit edited(text, tr("load %1").arg(level_->text()));
  });
  if (std::exchange(memory_.hadFocus, false)) QTimer::singleShot(0, this, [this] { slider_->setFocus(); });
}

EditedText LoadSlider::textAt(int position) {
  const auto failure = tl::unexpected(tr("The scenario's text has errors. F8 goes to the first.").toStdString());
  if (!desk_.isActive() || !desk_.order()) return failure;
  const ScenarioDraft& draft = desk_.editor()->draft();
  std::optional<Scenario>& found = memory_.found;
  if (draft.text() != memory_.written) found = draft.check().scenario;
  if (!found) return failure;
  const double wanted = memory_.usual * std::exp2(1.0 * position / kStepsPerDoubling);
  EditedText text = editing::withLoadScaled(*found, wanted / editing::loadLevelOf(*found).amount);
  if (!text) return text;
  const auto scaled = load_scenario_text(scenario_text_as(*text, draft.subject().toStdString()), {found->variant, {}});
  if (!scaled) return tl::unexpected(scaled.error().front().text);
  level_->setText(qt(editing::loadLevelOf(*scaled).text));
  return text;
}

}  // namespace orrery::gui
