// Which rows of a log or load test are requests. Each function counts in the log's report what it leaves out.
#pragma once

#include <vector>

#include "base/input/log_table.h"

namespace orrery {

Read<std::vector<bool>> select_access_requests(LogTable& log);
Read<std::vector<bool>> select_haproxy_requests(LogTable& log);
Read<std::vector<bool>> select_k6_metric(LogTable& log);
Read<std::vector<bool>> select_jmeter_requests(LogTable& log);

}  // namespace orrery
