// Preloaded to give flock() the semantics of NFS: a byte-range lock on the whole file, which conflicts with fcntl()
// locks and needs a descriptor that is open for writing if it is exclusive (flock(2), "NFS details").
#include <fcntl.h>
#include <sys/file.h>

extern "C" int flock(int descriptor, int operation) noexcept {
  struct flock whole = {};
  whole.l_type = static_cast<short>((operation & LOCK_EX) != 0   ? F_WRLCK
                                    : (operation & LOCK_SH) != 0 ? F_RDLCK
                                                                 : F_UNLCK);
  return ::fcntl(descriptor, (operation & LOCK_NB) != 0 ? F_OFD_SETLK : F_OFD_SETLKW, &whole);
}
