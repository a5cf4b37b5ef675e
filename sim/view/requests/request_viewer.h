// Which request the window or the page shows, how it shows it, and which one comes next.
#pragma once

#include <optional>
#include <vector>

#include "run/request_name.h"
#include "view/request_trace.h"
#include "view/requests/chart.h"
#include "view/requests/client_requests.h"
#include "view/requests/request_events.h"

namespace orrery::requests {

// Whether single requests can illustrate the finding. May throw SqliteError.
bool has_requests(const run_file::RunFile& file, const RunFinding& finding);

// Refers to the file, which must outlive it, and knows only the requests that the file had at first. May throw
// SqliteError.
class RequestViewer {
 public:
  explicit RequestViewer(const run_file::RunFile& file);

  // If these find no request, the chart says so. The last two show a wrong response in the history of its key.
  // `event` begins or ends the request.
  void open(std::optional<RecordId> event);
  void open(const RequestName& name);
  // step() then visits only the finding's requests.
  void open(const RunFinding& finding);

  // `direction` is 1 or -1.
  bool can_step(int direction) const;
  void step(int direction);
  // Other requests have used the same key, and some of them read it.
  bool has_history() const { return has_history_; }
  bool shows_history() const { return shows_history_; }
  void toggle_history();

  // nullptr if there is none.
  const Access* request() const { return listed_.empty() ? nullptr : listed_[position_]; }
  // The event to seek to: a repeated effect, or else the request's end, or else its start.
  RecordId moment() const;
  const Chart& chart() const { return chart_; }
  // For the scene. A call whose attempt fails is marked as failed.
  const view::RequestTrace& trace() const { return trace_; }

 private:
  void list_all(const Access* shown);
  bool belongs_to(const RunFinding& finding, const Access& request) const;
  bool is_wrong() const;
  void show(bool wants_history);

  const run_file::RunFile& file_;
  const std::optional<Scenario> scenario_;
  const ClientRequests requests_;
  const RequestEvents events_;
  std::vector<const Access*> listed_;
  std::size_t position_ = 0;
  bool has_history_ = false, shows_history_ = false;
  Chart chart_;
  view::RequestTrace trace_;
};

}  // namespace orrery::requests
