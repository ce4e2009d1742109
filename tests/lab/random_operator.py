#!/usr/bin/env python3
"""Lets a random operator work with hatui on a lab of its own in HATUI_LAB_DIR. Exits with 1 after a breach."""

import argparse
import os
import shutil
import signal
import sys
import tempfile
from pathlib import Path

from database_proof import player as database_player
from incident_proof import lab
from operator_proof.baseline import Baseline
from operator_proof.draw import draw, require_all_kinds
from operator_proof.hatui import Hatui
from operator_proof.kinds import Kinds
from operator_proof.player import Player
from operator_proof.report import Report
from operator_proof.steps import read_script
from run_proof import scenario, series

MOST_MINUTES = 30


def parse_arguments() -> argparse.Namespace:
    common = argparse.ArgumentParser(add_help=False)
    common.add_argument("hatui", type=Path)
    common.add_argument("--suite", default=os.environ.get("HATUI_LAB_SUITE", "host"), help="the Debian of the nodes")
    common.add_argument("--out", type=Path, help="the folder for the steps and breaches; default: a temporary one")
    common.add_argument("--minutes", type=float, default=MOST_MINUTES - 2, help="no step or run begins after this time")
    parser = argparse.ArgumentParser(description=__doc__)
    modes = parser.add_subparsers(dest="mode", required=True)
    play = modes.add_parser("play", parents=[common], help="draw the steps")
    play.add_argument("--seed", type=int, required=True)
    play.add_argument("--steps", type=int, default=150)
    replay = modes.add_parser("replay", parents=[common], help="take the steps from files")
    replay.add_argument("scripts", nargs="+", help="a file, or a name from operator_proof/scripts")
    replay.set_defaults(steps=sys.maxsize)
    runs = modes.add_parser("runs", parents=[common], help="draw drills and rolling runs")
    runs.add_argument("--seed", type=int, required=True)
    runs.add_argument("--runs", type=int, default=8)
    actions = modes.add_parser("actions", parents=[common], help="draw actions, each with an accident")
    actions.add_argument("--seed", type=int, required=True)
    actions.add_argument("--actions", type=int, default=40)
    for mode in (runs, actions):
        mode.add_argument("--server", choices=scenario.SERVERS, help="only clusters with this real server")
    replay_runs = modes.add_parser("replay-runs", parents=[common], help="take drills, rolling runs and actions from files")
    replay_runs.add_argument("scripts", nargs="+", help="a file, a name from run_proof/scripts, or the line of a run")
    databases = modes.add_parser("databases", parents=[common], help="work on real databases")
    databases.add_argument("scripts", nargs="+", help="paf, pgsql, redis or galera; or DATABASE:NODES:SYNCHRONOUS[,STEP...]")
    databases.add_argument("--seed", type=int, default=0)
    databases.add_argument("--steps", type=int, default=10)
    arguments = parser.parse_args()
    if arguments.minutes > MOST_MINUTES:
        parser.error(f"--minutes: at most {MOST_MINUTES}")
    return arguments


def play_steps(arguments: argparse.Namespace, program: Path, out: Path) -> bool:
    kinds = Kinds.listed_by(program)
    require_all_kinds(kinds)
    if arguments.mode == "play":
        episodes = draw(kinds, arguments.seed)
    else:
        episodes = iter([episode for name in arguments.scripts for episode in read_script(name)])
    report = Report(out, kinds)
    (out / "all.steps").write_text("")
    try:
        Player(Hatui(program), Baseline(arguments.suite), report, arguments.steps, arguments.minutes * 60).play(episodes)
    finally:
        print(report.summary(), flush=True)
    if report.has_too_few_comparisons:
        print("BREACH: the views were compared after fewer than half of the steps", flush=True)
    return bool(report.breached) or report.has_too_few_comparisons


def play_runs(arguments: argparse.Namespace, program: Path, out: Path) -> bool:
    if arguments.mode == "runs":
        scenarios = scenario.draw(arguments.seed, arguments.runs, arguments.server)
    elif arguments.mode == "actions":
        scenarios = scenario.draw_actions(arguments.seed, arguments.actions, arguments.server)
    else:
        scenarios = [one for name in arguments.scripts for one in scenario.read_script(name)]
    return series.play(scenarios, program, arguments.suite, out, arguments.minutes * 60)


def play_databases(arguments: argparse.Namespace, program: Path, out: Path) -> bool:
    is_breached = False
    for seed, run in enumerate(arguments.scripts, arguments.seed):
        is_breached |= database_player.play(run, program, arguments.suite, out, seed, arguments.steps)
    return is_breached


def main() -> int:
    arguments = parse_arguments()
    if lab.is_up():
        sys.exit(f"a lab runs in {lab.DIRECTORY}: set another HATUI_LAB_DIR")
    out = arguments.out or Path(tempfile.mkdtemp(prefix="hatui-operator-"))
    out.mkdir(parents=True, exist_ok=True)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    play = {"play": play_steps, "replay": play_steps, "databases": play_databases}.get(arguments.mode, play_runs)
    with tempfile.TemporaryDirectory() as folder:
        # A build beside the run must not replace the program.
        program = Path(shutil.copy(arguments.hatui, f"{folder}/hatui"))
        try:
            return int(play(arguments, program, out))
        finally:
            lab.run("down")


if __name__ == "__main__":
    try:
        sys.exit(main())
    except lab.LabError as error:
        sys.exit(f"the lab has failed: {error}")
