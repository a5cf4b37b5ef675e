// The chain of causes of an event as lines to read, from the first cause to the event itself.
#pragma once

#include <vector>

#include <QAbstractListModel>

#include "run/run_file/causes.h"
#include "run/run_file/event_text.h"

namespace orrery::gui {

class WhyModel final : public QAbstractListModel {
  Q_OBJECT
 public:
  enum Role {
    eventRole = Qt::UserRole,  // qulonglong: RecordId
    timeRole,                  // QString
    whoRole,                   // QString
    whatRole,                  // QString
    fieldsRole,                // QString: of a message
    hopRole,                   // int: the number of a message on the stage, from 1; otherwise 0
    toneRole,                  // int: Tone
    meanwhileRole,             // bool: it did not cause what follows, but happened while that was waited for
    waitedRole                 // QString: how long after the line above; empty for the first
  };

  void show(const run_file::RunFile& file, const run_file::Chain& chain, run_file::EventTeller& teller);

  int rowCount(const QModelIndex& parent = {}) const override;
  QVariant data(const QModelIndex& index, int role) const override;

 private:
  struct Line {
    RecordId event{};
    Instant time;
    run_file::EventText told;
    QString fields, waited = {};
    int hop = 0;
    bool isMeanwhile = false;
  };
  std::vector<Line> lines_;
};

}  // namespace orrery::gui
