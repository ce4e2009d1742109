"""Different changes: the nodes do what the preview has said, and the undo restores the configuration."""

import shlex

from incident_proof import lab

from .cluster import (
    NODES,
    STATE,
    Hatui,
    OperationLog,
    configuration,
    require,
    result_of,
)

CHANGES = (
    "resource update web-ip ip=10.77.0.101",
    "resource update batch fake=other",
    "resource update web-fs state=/run/other.state",
    "resource update ping state=/run/ping.state",
    "stonith update fence-1 passwd=env:NEW_SECRET",
    "stonith update fence-2 pcmk_delay_max=3s",
    "resource update web-app op monitor interval=7s timeout=40s",
    "resource op add batch start timeout=90s",
    "resource op remove batch monitor",
    "resource meta web migration-threshold=2",
    "resource meta web-app target-role=Stopped",
    "resource meta ping-clone clone-max=1",
    "resource defaults update resource-stickiness=200",
    "resource op defaults update timeout=45s",
    "property set cluster-recheck-interval=5min",
    "node attribute ha-node-2 rack=b",
    "constraint location batch prefers ha-node-1",
    "constraint location batch avoids ha-node-1",
    "constraint colocation add batch with web -INFINITY",
    "constraint order batch then web",
    "constraint delete store-then-web",
    "resource create cache ocf:pacemaker:Dummy",
    "resource create cache ocf:pacemaker:Dummy --group web --before web-app",
    "resource delete web-ip",
    "resource delete web",
    "resource delete ping-clone",
    "stonith delete fence-2",
    "stonith level add 1 ha-node-1 fence-1",
    "resource group add web batch",
    "resource group remove web web-app",
    "resource clone batch",
    "configure primitive mail ocf:pacemaker:Dummy\nconfigure colocation mail-with-web inf: mail web",
)

TASKS = {"restart": ("stop", "start"), "move": ("stop", "start"), "promote": (), "demote": ()}


def run_as_previewed(hatui: Hatui, action: list[str]) -> set[str]:
    plan = result_of(hatui.start("plan", *action))
    require(plan["state"] == "ready", f"{action}: {plan['refused']}")
    changes = plan["preview"]["changes"] + (plan["preview"]["then"] or [])
    expected = {f"{task} {one['resource']}" for one in changes for task in TASKS.get(one["action"], [one["action"]])}
    log = OperationLog()
    hatui.run(*action, *(["--i-know-what-this-does", "--confirm", plan["confirm"]] if plan["confirm"] else []))
    late = {operation for operation in expected - log.read() if not operation.startswith("reload")}
    lab.run("settle")
    require(log.read() == expected, f"{action}: previewed {sorted(expected)}, but ran {sorted(log.read())}")
    require(not late, f"{action}: the verdict came before {late}")
    return expected


def prove_change(hatui: Hatui, change: str) -> str:
    action = shlex.split(change)
    if "\n" in change:
        (STATE / "changes").write_text(change)
        action = ["edit", str(STATE / "changes")]
    before = configuration()
    operations = run_as_previewed(hatui, action)
    require(configuration() != before, "nothing has changed")
    run_as_previewed(hatui, ["undo", "passwd=env:OLD_SECRET"])
    require(configuration() == before, "the undo has not restored the configuration")
    return ", ".join(sorted(operations)) or "no operation"


def prove_sudo_rules(hatui: Hatui) -> str:
    rules = lab.run("enter", hatui.program, "sudoers", "--edit", "--user", "sudoer")
    lab.shell(NODES[0], "umask 227; cat >/etc/sudoers.d/edit", stdin=rules)
    return prove_change(Hatui(hatui.program, ("--sudo", "--node", f"{NODES[0]}.sudoer")), "resource delete batch")


def prove_warnings(hatui: Hatui) -> str:
    """The record of provisioning, and the agent's own check of a network card that does not exist."""
    for node in NODES:
        lab.shell(node, "mkdir -p /etc/hatui; cibadmin -Q -o configuration >/etc/hatui/cib-service-web.xml")
    both = Hatui(hatui.program, ("--node", ",".join(NODES)))
    remarks = str(result_of(both.start("plan", "resource update web-ip ip=10.77.0.101 nic=missing0"))["remarks"])
    require("`address` of [[service]]" in remarks and "validate-all of web-ip fails" in remarks, remarks)
    return "both are in the preview"
