/// <reference path="../../run/launch_web.d.ts" />
// The Host of orrery_web.py, which the page gives to an instance of the module.
declare const Module: {
  programs: { start(path: string): number; stop(id: number): void; exchange(id: number, line: string): string };
};
