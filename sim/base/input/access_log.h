// The lines of nginx's, Apache's, Envoy's and HAProxy's access logs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery {

struct LogField {
  std::string name, value;
};

// The fields of `... [TIME] "REQUEST" STATUS ...`; none for another line. An appended field has its own name if it is
// written as key=value, and is otherwise named extra1, extra2 and so on.
std::vector<LogField> read_access_line(std::string_view line);
// The fields of HAProxy's `option httplog` or `option tcplog`; none for another line. A timer that did not run is
// empty.
std::vector<LogField> read_haproxy_line(std::string_view line);
// The values in a cell that may be one of nginx's lists, such as "0.1, - : 0.3", without the missing ones.
std::vector<std::string_view> attempt_durations(std::string_view cell);

// Infers from the values of all lines what the unnamed fields are.
class ExtraFields {
 public:
  void observe(const std::vector<LogField>& fields);
  // Renames the headings of the fields that hold nginx's $request_time or $msec, or a duration of another server.
  void rename(std::vector<std::string>& headings) const;

 private:
  struct Extra {
    bool is_milliseconds = true;  // 0.120, as nginx writes times
    bool is_whole = true;
    bool has_unit = true;
    double count = 0, sum = 0;
  };
  std::vector<Extra> extras_;
};

}  // namespace orrery
