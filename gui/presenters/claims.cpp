#include "presenters/claims.h"

#include "models/qt_text.h"
#include "run/run_file/closing.h"
#include "run/run_file/sqlite.h"

namespace orrery::gui {

void Claims::read(std::vector<Source> sources, const QString& program) {
  sources_ = std::move(sources);
  program_ = program;
  startNext();
}

QString Claims::status() const {
  return isBusy() && !runs_.empty() ? tr("Running variant %1 of %2…").arg(next_ + 1).arg(sources_.size()) : failure_;
}

void Claims::startNext() {
  if (!isBusy()) {
    conclude();
  } else if (!sources_[next_].path.isEmpty()) {
    measure();
  } else {
    ChildRun& run = *runs_.emplace_back(std::make_unique<ChildRun>(program_, sources_[next_].order));
    sources_[next_].path = run.path();
    connect(&run, &ChildRun::ended, this, &Claims::measure);
    // Queued, because conclude() deletes the sender.
    connect(&run, &ChildRun::failed, this, &Claims::skip, Qt::QueuedConnection);
    run.start(false);
  }
  emit changed();
}

void Claims::measure() {
  job_.start(
      [this, path = sources_[next_].path.toStdString(), precedent = sources_[next_].precedent] {
        return scene::read_claim(path, at(0), [this] { return job_.isWanted(); }, precedent);
      },
      [this](tl::expected<scene::Claim, std::string> claim) {
        if (!claim) return skip(qt(claim.error()));
        if (const QString& name = sources_[next_].name; !name.isEmpty()) claim->name = name.toStdString();
        all_.push_back(*std::move(claim));
        paths_.push_back(sources_[next_].path);
        ++next_;
        startNext();
      });
}

void Claims::skip(const QString& why) {
  const QString& variant = sources_[next_].order.variant;
  failure_ = (variant.isEmpty() ? tr("No chart: ") : tr("No line for variant %1: ").arg(variant)) + why.simplified();
  // Without the first claim there is no figure to compare.
  next_ = all_.empty() ? sources_.size() : next_ + 1;
  startNext();
}

void Claims::conclude() {
  std::vector<run_file::RunFile> files;
  for (const Source& source : sources_)
    if (auto file = run_file::RunFile::open(source.path.toStdString())) files.push_back(*std::move(file));
  try {
    if (const auto scenario = files.empty() ? std::nullopt : run_file::scenario_of(files.front()))
      closing_ = run_file::closing_sentence(files.front(), *scenario, std::span(files).subspan(1));
    if (!runs_.empty() && all_.size() > 1) chooseRival();
  } catch (const SqliteError& error) {
    failure_ = QString::fromUtf8(error.what());
  }
  files.clear();
  std::erase_if(runs_, [this](const auto& run) { return rival_ == nullptr || run->path() != paths_.front(); });
}

// Leaves only its path in paths_.
void Claims::chooseRival() {
  const std::vector<const scene::Claim*> rivals = scene::rivals_of(all_, true);
  if (rivals.empty()) return;
  paths_ = {QString(paths_[static_cast<std::size_t>(rivals.front() - all_.data())])};
  if (auto file = run_file::RunFile::open(paths_.front().toStdString()))
    rival_ = std::make_unique<scene::RivalRun>(*std::move(file), rivals.front()->name);
}

}  // namespace orrery::gui
