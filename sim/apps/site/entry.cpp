// The one function of the WebAssembly module.
#include <string>

#include "apps/web/api.h"

// Answers a JSON request. The caller owns `request`; the module owns the answer, which is valid until the next call.
extern "C" const char* orrery_call(const char* request) {
  static std::string answer;
  answer = orrery::web::answer(request);
  return answer.c_str();
}
