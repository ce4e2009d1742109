//! No fix stands on a premise that the same screen refutes, and one on an unknown premise begins with "if".

use hatui_base::wire::Argv;
use hatui_sim::FaultTarget;

use crate::evidence::{inject, until_found};
use crate::explanation::{TWO_NODES, cluster, pair, pass, top};
use crate::support::key_session::Session;

async fn fix_once_found(session: &mut Session, rules: &[&str]) -> String {
    for rule in rules {
        until_found(session, rule).await;
    }
    session.finding(rules[0]).unwrap().fix().iter().flat_map(|step| [step.as_str(), "\n"]).collect()
}

#[tokio::test(start_paused = true)]
async fn fencing_is_repeated_by_hand_only_if_it_may_fail() {
    let session = &mut pair().await;
    inject(session, FaultTarget::Power(0));
    let first = fix_once_found(session, &["node-unclean", "fencing-pending"]).await;
    assert!(first.starts_with("if fencing fails, ") && first.contains("then retry"), "{first}");

    pass(session, 120).await;
    inject(session, FaultTarget::Power(0));
    let second = fix_once_found(session, &["node-unclean", "fencing-pending"]).await;
    assert!(second.starts_with("wait for the fencing") && !second.contains("retry"), "{second}");
    assert!(second.contains("only if ha-node-1 is powered off"), "{second}");

    pass(session, 120).await;
    inject(session, FaultTarget::Fencing(0));
    inject(session, FaultTarget::Power(0));
    pass(session, 40).await;
    let failed = fix_once_found(session, &["node-unclean"]).await;
    assert!(failed.starts_with("find the cause: ") && failed.contains("then retry"), "{failed}");
}

#[tokio::test(start_paused = true)]
async fn node_that_answers_must_be_turned_off_before_its_confirmation() {
    let session = &mut pair().await;
    inject(session, FaultTarget::Fencing(0));
    inject(session, FaultTarget::Fencing(1));
    inject(session, FaultTarget::Split);
    pass(session, 40).await;
    let fix = fix_once_found(session, &["node-unclean"]).await;
    assert!(fix.contains(" is running; ") && !fix.contains("is powered off"), "{fix}");
}

#[tokio::test(start_paused = true)]
async fn plug_that_its_node_reports_is_not_to_be_corrected() {
    const UUID: &str = "0f1e2d3c-4b5a-6978-8796-a5b4c3d2e1f0";
    let with_plug = TWO_NODES.replace(r#"name="plug" value="ha-node-2""#, &format!(r#"name="port" value="{UUID}""#));
    let reported = with_plug.replace("name = \"ha-node-2\"\n", &format!("name = \"ha-node-2\"\nuuid = \"{UUID}\"\n"));
    let mut fixes = Vec::new();
    for text in [with_plug, reported] {
        let session = &mut cluster(&text).await;
        let refutation = format!("not-reset:10.10.0.1/{UUID}");
        let attribute = ["-N", "ha-node-2", "-n", "hatui-refuted-fence-ha-node-2", "-v", &refutation];
        session.run_on(0, Argv::new("crm_attribute").args(attribute));
        pass(session, 30).await;
        fixes.push(fix_once_found(session, &["fence-refuted"]).await);
    }
    assert!(fixes[0].starts_with("if it selects another machine, correct the plug"), "{}", fixes[0]);
    assert!(!fixes[1].contains("correct the plug") && fixes[1].contains("selects the right machine"), "{}", fixes[1]);
    assert!(fixes.iter().all(|fix| fix.contains("then verify it")), "{fixes:?}");
}

#[tokio::test(start_paused = true)]
async fn split_without_fencing_names_what_runs_twice() {
    let single = r#"<primitive id="batch" class="ocf" provider="heartbeat" type="Dummy"/></resources>"#;
    let text = TWO_NODES.replace("</resources>", single);
    let session = &mut cluster(&text.replace(r#"enabled" value="true""#, r#"enabled" value="false""#)).await;
    pass(session, 10).await;
    inject(session, FaultTarget::Split);
    pass(session, 40).await;
    let fix = fix_once_found(session, &["split-cluster"]).await;
    let title = &session.finding("split-cluster").unwrap().title;
    assert!(title.contains("batch") && title.contains("on more than one side"), "{title}");
    assert!(!fix.contains("if fencing fails"), "{fix}");
}

#[tokio::test(start_paused = true)]
async fn node_beyond_a_split_is_not_to_be_brought_online() {
    let text = TWO_NODES.replace(r#"enabled" value="true""#, r#"enabled" value="false""#);
    for (fault, fix) in
        [(FaultTarget::Power(1), "bring more nodes online first"), (FaultTarget::Split, "all nodes run")]
    {
        let session = &mut cluster(&text).await;
        inject(session, fault);
        pass(session, 40).await;
        let cluster = session.app.session.live();
        let shown = cluster.render(&cluster.bring_online_first("more nodes"));
        assert!(shown.starts_with(fix), "{shown}");
    }
}

#[tokio::test(start_paused = true)]
async fn pacemaker_that_has_given_up_is_started_only_after_the_repair() {
    for (last_line, needs_repair) in [
        ("warning: Shutting cluster down because pacemaker-based[9] had fatal failure", true),
        ("error: Connection to the cluster layer lost", false),
    ] {
        let session = &mut pair().await;
        let at = session.app.session.now().utc().replace(' ', "T");
        session.own_answer = Box::new(move |node, argv| {
            let is_asked =
                node.as_str() == "ha-node-2" && argv.arguments().iter().any(|argument| argument == "daemons");
            is_asked.then(|| format!("{at} ha-node-2 pacemakerd[7]: {last_line}\n"))
        });
        inject(session, FaultTarget::Stack(1));
        pass(session, 60).await;
        let top = top(session);
        assert!(top.contains(&last_line[9..]), "{top}");
        assert_eq!(top.contains("after the repair: "), needs_repair, "{top}");

        inject(session, FaultTarget::Stack(0));
        pass(session, 60).await;
        let fix = fix_once_found(session, &["cluster-down"]).await;
        assert!(!fix.contains("after the repair: "), "{fix}");
    }
}
