// `orrery weak-points` in a child process.
#pragma once

#include <QJsonObject>

#include "presenters/child_run.h"

namespace orrery::gui {

class WeakPointSearch final : public QObject {
  Q_OBJECT
 public:
  // `program` is the command orrery.
  explicit WeakPointSearch(const QString& program);

  // The order must have its text as a draft.
  void start(const RunOrder& order);
  // The results so far are kept.
  void cancel();

  bool isRunning() const { return process_.isRunning(); }
  bool isComplete() const { return isComplete_; }
  const RunOrder& order() const { return order_; }
  // The latest weak_points::report_json(); empty before the first.
  const QJsonObject& report() const { return report_; }
  QJsonObject cell(int position) const;
  const QString& error() const { return error_; }

 signals:
  void changed();

 private:
  void readProgress(const QByteArray& line);
  void finish(ChildCommand::Result result);

  ChildCommand process_;
  RunOrder order_;
  QJsonObject report_;
  QString messages_, error_;
  bool isComplete_ = false;
};

}  // namespace orrery::gui
