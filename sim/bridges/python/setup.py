"""Builds outside this folder, which can belong to a read-only installation. The metadata is in pyproject.toml."""
import tempfile

import setuptools

with tempfile.TemporaryDirectory() as scratch:
    setuptools.setup(options={"build": {"build_base": scratch}, "egg_info": {"egg_base": scratch}})
