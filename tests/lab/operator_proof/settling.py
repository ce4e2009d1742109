"""Waits until Pacemaker, the agents and DRBD have nothing left to do."""

import time

from . import nodes
from .journal import DRBD_LOG, Journal
from .state import State, read_state

POLL_SECONDS = 0.25
LIMIT_SECONDS = 90
# DRBD's agent sets its score in the next monitor.
SCORE_SECONDS = 4.5
# Longer than the loss of a node takes to be noticed. After it, a state without activity is the final one.
STUCK_SECONDS = 14
FAILURES_OF_A_LOOP = 12


def is_idle(state: State) -> bool:
    return not state.dc or "S_IDLE" in (nodes.attempt(state.dc, f"crmadmin -t 2000 -S {state.dc} 2>&1") or "")


def is_complete(state: State) -> bool:
    """Whether Pacemaker has noticed all that has happened to the nodes and to DRBD."""
    # A Remote node can run without being connected.
    expected = [node for node in state.with_pacemaker if node in nodes.members() or node in state.online]
    if state.waits_for_quorum and state.online == expected:
        return True
    if state.is_pending or state.online != expected or (state.online and not state.dc):
        return False
    if any(copy.is_suspended or copy.connection.startswith("Sync") for copy in state.copies.values()):
        return False
    return state.is_replicated or not state.copies or time.time() - DRBD_LOG.stat().st_mtime > SCORE_SECONDS


def settle(seconds: float = LIMIT_SECONDS) -> State | None:
    """The final state; `None`: the cluster does not come to rest."""
    journal = Journal()
    began = time.monotonic()
    unchanged_since = began
    previous = None
    while time.monotonic() - began < seconds and len(journal.failures()) < FAILURES_OF_A_LOOP:
        state = read_state()
        current = (state, journal.transitions())
        if current != previous:
            unchanged_since = time.monotonic()
        is_final = is_complete(state) or time.monotonic() - unchanged_since > STUCK_SECONDS
        if current == previous and is_final and is_idle(state) and current == (state, journal.transitions()):
            return state
        previous = current
        time.sleep(POLL_SECONDS if is_complete(state) else 2 * POLL_SECONDS)
    return None
