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
    # Services stay down after the fencing. The return settles, but hatui does not check it.
    366598587: {"fence": Result.DIFFERS},
    # The return interrupts more services than hatui names.
    366598530: {"fence": Result.DIFFERS},
    # The fenced node hosts a guest node. hatui does not check the return, and in the first case misses a promotion on the guest.
    366598523: {"fence": Result.DIFFERS},
    366598579: {"fence": Result.DIFFERS},
    # The fencing costs the quorum. hatui misses the fencing of a guest node, or foresees one too many.
    366598497: {"fence_last_vote": Result.DIFFERS},
    366598573: {"fence_last_vote": Result.DIFFERS},
    # The fencing costs the quorum. The cluster settles, but hatui does not see that.
    366598536: {"fence_last_vote": Result.DIFFERS},
    366598560: {"fence_last_vote": Result.DIFFERS},
    # A new instance on a guest node that is recovered gets a promotion score.
    913370029: {"fence_last_vote": Result.AGREES},
    # The second plan cannot run to its end, but stops a bundle first.
    913370039: {"stop": Result.AGREES},
    # The stop of a guest node's connection is refused.
    366598504: {"stop": Result.AGREES},
}


def most_unconfirmed(previews: int) -> int:
    """Even of these previews, the interruptions and the fencings are judged."""
    return max(2, previews // 8)
