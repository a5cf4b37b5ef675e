"""Run files and batches work where flock() conflicts with SQLite's locks."""
import os
import unittest

from batch_harness import BatchTest


class Nfs(BatchTest):
    def test_writing_and_reading(self):
        self.environment.update(LD_PRELOAD=os.environ["ORRERY_NFS_FLOCK"], ASAN_OPTIONS="verify_asan_link_order=0")
        self.batch()
        for _ in range(2):
            self.assertEqual(self.orrery("rerun", "r", "--trace", "run.orrery", "-q").stderr, "")
            self.assertIn("user", self.orrery("log", "run.orrery", "--all").stdout)


if __name__ == "__main__":
    unittest.main()
