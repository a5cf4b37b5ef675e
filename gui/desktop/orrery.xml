<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-orrery-run">
    <comment>Orrery run file</comment>
    <sub-class-of type="application/vnd.sqlite3"/>
    <icon name="orrery"/>
    <glob pattern="*.orrery"/>
  </mime-type>
</mime-info>
