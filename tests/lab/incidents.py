#!/usr/bin/env python3
"""Drives incidents on the lab in HATUI_LAB_DIR, and checks `hatui history` against them."""

import argparse
import sys
from pathlib import Path

from incident_proof.drive import INCIDENTS, drive
from incident_proof.lab import LabError
from incident_proof.verify import verify


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    verbs = parser.add_subparsers(dest="verb", required=True)
    driving = verbs.add_parser("drive", help="drive the incidents and write truth.json and the archives to OUT")
    driving.add_argument("out", metavar="OUT", type=Path)
    driving.add_argument("--only", metavar="NAME", nargs="+", choices=INCIDENTS, help="one or more of: %(choices)s")
    verifying = verbs.add_parser("verify", help="compare the history of the lab and of each archive with truth.json")
    verifying.add_argument("out", metavar="OUT", type=Path)
    verifying.add_argument("hatui", metavar="HATUI")
    verifying.add_argument("--archives-only", action="store_true", help="skip the live lab")
    arguments = parser.parse_args()
    try:
        if arguments.verb == "verify":
            return 0 if verify(arguments.out, arguments.hatui, live=not arguments.archives_only) else 1
        drive(arguments.out, arguments.only or list(INCIDENTS))
    except (LabError, OSError) as error:
        print(f"incidents: error: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
