// Replaces libFuzzer in other builds: `reader_fuzzer --reader=NAME FILE...` gives each file to the harness once.
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <iterator>
#include <string>

namespace orrery::fuzz {
extern "C" int LLVMFuzzerInitialize(int* argc, char*** argv);
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);
}  // namespace orrery::fuzz

int main(int argc, char** argv) {
  orrery::fuzz::LLVMFuzzerInitialize(&argc, &argv);
  for (int i = 2; i < argc; ++i) {
    std::ifstream file(argv[i], std::ios::binary);
    if (!file) return 2;
    const std::string input(std::istreambuf_iterator<char>(file), {});
    orrery::fuzz::LLVMFuzzerTestOneInput(reinterpret_cast<const std::uint8_t*>(input.data()), input.size());
  }
  return argc > 2 ? 0 : 2;
}
