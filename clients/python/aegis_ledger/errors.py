"""The errors of this package. Each says whether the request may have taken effect."""

from __future__ import annotations

from typing import Any, Mapping, NamedTuple


class Request(NamedTuple):
    """A request. It takes effect only once, however often it is sent."""

    method: str
    path: str
    body: str | None = None


class AegisError(Exception):
    """The base class of all errors of this package."""

    def __reduce__(self) -> tuple[Any, ...]:
        # By default, unpickling would call the constructor with the message.
        return Exception.__new__, (type(self), *self.args), self.__dict__


class BadKey(AegisError):
    """The text does not contain a private Ed25519 key."""


class Unencrypted(AegisError):
    """A credential would cross a network without TLS. It was not sent."""


class Mismatch(AegisError):
    """A node shows one text and asks you to sign another. Nothing was signed."""


class Refused(AegisError):
    """The cluster refused the request. Nothing was changed, unless `may_take_effect` is true in `problem`.
    `code` is for programs and never changes; `detail` is for people."""

    def __init__(self, problem: Mapping[str, Any]) -> None:
        self.problem = problem
        self.status: int = problem["status"]
        self.code: str = problem.get("code", "")
        self.detail: str = problem["detail"]
        super().__init__(f"{self.detail} [{self.code or self.status}]")


class Unserved(AegisError):
    """No node could answer, and nothing was changed. `tried` contains the reason for each node."""

    def __init__(self, tried: Mapping[str, str]) -> None:
        self.tried = tried
        super().__init__("no node could answer: " + "; ".join(f"{node}: {why}" for node, why in tried.items()))


class Unanswered(AegisError):
    """The request was sent but not answered, so it may have taken effect. `send(error.request)` sends it again and
    returns the answer; it takes effect only once."""

    def __init__(self, request: Request, tried: Mapping[str, str]) -> None:
        self.request, self.tried = request, tried
        nodes = "; ".join(f"{node}: {why}" for node, why in tried.items())
        super().__init__(f"{request.method} {request.path} was sent and not answered: {nodes}")


class Undecided(AegisError):
    """There was no decision in time."""


class Pending(Undecided):
    """The request `id` still waits for its approvers. It stays open."""

    def __init__(self, id: str) -> None:
        self.id = id
        super().__init__(f"no node has shown a decision on {id}")


class NotApproved(AegisError):
    """An approval was refused, withdrawn or used before, or too few people answered. `approval` contains their
    answers and reasons, or the proposal if a signer's people have decided by a vote."""

    def __init__(self, approval: Mapping[str, Any]) -> None:
        self.approval = approval
        if "proposal_id" in approval:
            super().__init__(f"{approval['proposal_id']} has the status {approval['status']}")
            return
        reasons: Mapping[str, str] = approval.get("reasons", {})
        refused = ", ".join(f"{who} ({reasons[who]})" if who in reasons else who for who in approval["refused_by"])
        silent = ", ".join(approval["awaits"])
        why = f"refused by {refused}" if refused else f"too few answered in time; no answer from {silent}"
        why = "it was withdrawn" if approval.get("withdrawn") else why
        super().__init__("it was used before" if approval["status"] == "used" else why)


class AlreadyUsed(NotApproved):
    """The approval was used before. Its action has run, unless that program ended right after the use."""


class Invalid(AegisError):
    """A proof is wrong: somebody has changed or forged it."""


class Inconclusive(AegisError):
    """A proof cannot be judged: it has another format, belongs to another cluster, or is by an unknown
    committee."""


class OtherDecision(AegisError):
    """A proof is genuine, but it is not the verdict with the expected yes."""


class Behind(AegisError):
    """The nodes have an earlier state than was read before, so the cluster was restored or set back."""


class Restored(AegisError):
    """A restore has lost verdicts that were delivered. `lost` names them. Undo what they have caused, and go on
    from `cursor`."""

    def __init__(self, incarnation: int, lost: str, cursor: str) -> None:
        self.incarnation, self.lost, self.cursor = incarnation, lost, cursor
        super().__init__(
            f"the cluster was restored as incarnation {incarnation}, and has lost the verdicts {lost}; undo what "
            f"they have caused, and go on from the cursor {cursor}"
        )


class Erased(AegisError):
    """The next verdict has no document, since that of `proposal` is erased."""

    def __init__(self, proposal: str) -> None:
        self.proposal = proposal
        super().__init__(f"the document of {proposal} is erased; allow_erased=True delivers its verdict anyway")
