"""Copies the site into a folder that may also hold the user's files."""
import hashlib
import shutil
from pathlib import Path

# Lists the digest and name of each file that was copied, as sha256sum does.
MANIFEST = ".orrery-site"


def entry(folder: Path, name: str) -> str:
    return f"{hashlib.sha256((folder / name).read_bytes()).hexdigest()}  {name}"


def is_inside(folder: Path, name: str) -> bool:
    """False if the name leads through a symbolic link or out of the folder."""
    return (folder / name).resolve() == folder / name and not Path(name).is_absolute()


def publish(site: Path, folder: Path) -> None:
    """Replaces or removes only the unchanged files of an earlier copy. On a conflict it raises, and writes nothing."""
    folder = folder.resolve()
    manifest = folder / MANIFEST
    names = sorted(str(path.relative_to(site)) for path in site.rglob("*") if path.is_file())
    entries = [entry(site, name) for name in names]
    known = entries + (manifest.read_text(errors="replace").splitlines() if manifest.is_file() else [])
    own = {MANIFEST} | {name for name in (line.partition("  ")[2] for line in known)
                        if is_inside(folder, name) and (folder / name).is_file() and entry(folder, name) in known}
    for name in [*names, MANIFEST]:
        path = folder / name
        if not is_inside(folder, name) or path.exists() and name not in own or any(map(Path.is_file, path.parents)):
            raise FileExistsError(f"{path} conflicts with a file that this command did not write, or that was "
                                  "changed since; move that file or choose another folder")
    for name in own:
        (folder / name).unlink(missing_ok=True)
    for name in names:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(site / name, folder / name)
    manifest.write_text("\n".join(entries) + "\n")
