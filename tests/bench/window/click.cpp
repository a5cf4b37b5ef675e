#include "bench/window/click.h"

#include <algorithm>
#include <vector>

#include <QPointer>
#include <QProcess>

#include "base/core/check.h"
#include "bench/side_by_side.h"
#include "bench/window/open_window.h"
#include "support/locations.h"
#include "view/actions/admin_commands.h"

namespace orrery::bench {

double run_without_window(const ClickedRun& run) {
  QStringList arguments{"run", run.scenario};
  if (*run.variant != '\0') arguments << "--variant" << run.variant;
  return seconds_of([&] {
    QProcess process;
    process.start(ORRERY_PROGRAM, arguments);
    ORRERY_CHECK(process.waitForFinished(), "the run to end");
  });
}

double crash_in(const ClickedRun& run) {
  constexpr int kClicks = 3, kSettleMs = 6000;
  OpenWindow open;
  gui::MainWindow& window = open.window();
  window.runVariants();
  window.runScenario({run.scenario, 1, run.variant, {}});
  std::vector<double> times;
  for (int click = 0; click < kClicks; ++click) {
    // The runs of the other variants must have ended.
    open.let_pass(kSettleMs);
    const QPointer before(&open.room());
    const run_file::RunFile& file = before->session().file();
    const Instant at = Instant::nanoseconds(file.reached().nanoseconds() / 100 * (29 + click));
    gui::RunOrder order = before->order();
    order.set.clear();
    const std::string fault = "crash: " + file.info().nodes.back().name + ", for: 100ms";
    for (const std::string& change : view::overridesWith(file, {}, {fault}, at))
      order.set << QString::fromStdString(change);
    times.push_back(seconds_of([&] {
      emit before->breakWanted(order, "crash", at);
      while (window.room() == before || window.room()->session().time() < at) open.let_pass(1);
      QApplication::processEvents();
    }));
  }
  std::ranges::sort(times);
  return times[kClicks / 2];
}

}  // namespace orrery::bench
