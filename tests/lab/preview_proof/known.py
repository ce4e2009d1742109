"""The previews on random CIBs that are played in each run, by seed and case. Any other one that differs fails the run."""

from enum import Enum


class Result(Enum):
    AGREES = "agree"
    DIFFERS = "differ"
    UNCONFIRMED = "have an end that crm_simulate cannot show"
    NO_ANSWER = "have no answer from Pacemaker's tools"


# Each run on random CIBs plays these too, and fails if one has another result.
# A difference is a defect of hatui, and belongs among the limits in docs/reference/actions.md.
KNOWN: dict[int, dict[str, Result]] = {
    # hatui replaces the permanent promotion score of a new instance by the lowest one, and foresees a move that does not happen.
    771203403: {"standby": Result.DIFFERS},
    # hatui derives the return from a standby, whose plan cannot run here. So it does not check the return, which can interrupt a service.
    842660120: {"fence": Result.DIFFERS},
    913370018: {"fence": Result.DIFFERS},
    # A new instance on a guest node that is recovered gets a promotion score.
    913370029: {"fence_last_vote": Result.AGREES},
    # The second plan cannot run to its end, but stops a bundle first.
    913370039: {"stop": Result.AGREES},
}


def most_unconfirmed(previews: int) -> int:
    """Even of these previews, the interruptions and the fencings are judged."""
    return max(2, previews // 8)
