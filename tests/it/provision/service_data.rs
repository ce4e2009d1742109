//! The programs that read and copy the data of a service, on real files.

use hatui_base::wire::Argv;
use hatui_provision::spec::Spec;
use hatui_provision::{Input, Job, Machine};
use hatui_test_harness::{Sandbox, require_command};
use hatui_ui::report::provision::checks_text;

use crate::support::provision_fixtures::{EXISTING, blank_with, facts};
use crate::support::provisioning::in_sandbox::InSandbox as _;

const PROGRAM: &str = concat!(
    include_str!("../../../crates/provision/src/kinds/links.sh"),
    include_str!("../../../crates/provision/src/kinds/steps.sh")
);
const COPY: [&str; 4] = ["copy", "/run/volume", "/run/volume/shop", "/var/lib/shop"];

/// A sandbox with a volume, and with data beside it.
fn with_data() -> Option<Sandbox> {
    let sandbox = Sandbox::start().filter(|_| require_command(&["rsync", "--version"]))?;
    sandbox.shell(
        "mkdir -p /run/volume /var/lib/shop/orders && mount -t tmpfs tmpfs /run/volume && echo 100 rows >/var/lib/shop/orders/a && \
         chown -R 4711:4712 /var/lib/shop && chmod 700 /var/lib/shop",
    );
    Some(sandbox)
}

fn run(sandbox: &Sandbox, arguments: &[&str]) -> (Option<i32>, String) {
    let argv = Argv::new("bash").args(["-s", "service"]).args(arguments.iter().copied());
    sandbox.step(&Job::Run(argv, Input::Empty), PROGRAM)
}

#[test]
fn unfinished_copy_is_completed_and_keeps_its_original() {
    let Some(sandbox) = with_data() else { return };
    // As after a power cut: size and time are right, but the content is not.
    sandbox.shell(
        "cp -a /var/lib/shop /run/volume/shop.hatui-new && cd /run/volume/shop.hatui-new && touch stray && \
         echo 000 rows >orders/a && touch -r /var/lib/shop/orders/a orders/a",
    );
    for _ in 0..2 {
        let (code, output) = run(&sandbox, &COPY);
        assert_eq!(code, Some(0), "{output}");
    }
    let state = "diff -r /var/lib/shop /run/volume/shop && ls /run/volume && stat -c '%u:%g %a' /run/volume/shop";
    assert_eq!(sandbox.shell(state), "shop\n4711:4712 700\n");

    for _ in 0..2 {
        assert_eq!(run(&sandbox, &["set-aside", "/var/lib/shop"]).0, Some(0));
    }
    assert_eq!(sandbox.shell("ls -A /var/lib/shop; cat /var/lib/shop.before-hatui*/orders/a"), "100 rows\n");
}

#[test]
fn data_on_the_volume_is_never_overwritten() {
    let Some(sandbox) = with_data() else { return };
    sandbox.shell("mkdir -p /run/volume/shop/orders && echo newer >/run/volume/shop/orders/a");
    let (code, output) = run(&sandbox, &COPY);
    assert!(code == Some(1) && output.contains("differs from /var/lib/shop"), "{output}");
    assert_eq!(run(&sandbox, &["create", "/run/volume", "/run/volume/shop"]).0, Some(76));
    assert_eq!(sandbox.shell("cat /run/volume/shop/orders/a"), "newer\n");
}

#[test]
fn nothing_is_copied_without_the_volume_or_from_a_running_server() {
    let Some(sandbox) = with_data() else { return };
    let command = ["-c", "exec 3</var/lib/shop/orders/a; bash -s service \"$@\"", "sh"];
    let (code, output) = sandbox.run(&Argv::new("sh").args(command).args(COPY), PROGRAM.as_bytes());
    assert!(code == Some(1) && output.contains("/var/lib/shop is in use by"), "{output}");
    sandbox.shell("umount /run/volume");
    assert_eq!(run(&sandbox, &COPY).0, Some(76));
    assert_eq!(sandbox.shell("ls -A /run/volume"), "");
}

#[test]
fn link_that_would_lead_out_of_the_copy_refuses_it() {
    let Some(sandbox) = with_data() else { return };
    for (target, is_copied) in
        [("/usr", false), ("/var/lib/shop/orders", false), ("../shop/orders", false), ("orders", true)]
    {
        sandbox.shell(&format!("ln -sfT {target} /var/lib/shop/archive"));
        assert_eq!(checks_of_plans(&sandbox)[1].contains("make the link relative"), !is_copied, "{target}");
        let (code, output) = run(&sandbox, &COPY);
        assert_eq!((code == Some(0), output.contains("make the link relative")), (is_copied, !is_copied), "{output}");
    }
}

#[test]
fn changed_default_page_of_nginx_is_data() {
    let Some(sandbox) = with_data() else { return };
    sandbox.shell("rm -r /var/lib/shop/orders && echo mine >/var/lib/shop/index.nginx-debian.html");
    let [open, _] = checks_of_plans(&sandbox);
    assert!(open.contains("ha-node-1 has /var/lib/shop ("), "{open}");
}

/// The checks for two nodes like the sandbox: without `data-from`, and with it.
fn checks_of_plans(sandbox: &Sandbox) -> [String; 2] {
    let spec = Spec::parse(&EXISTING.replace("[[service]]", "[[service]]\nunits = ['shop']\ndata = ['/var/lib/shop']"))
        .unwrap();
    let Machine { directories, users, groups, paths, .. } = sandbox.facts_within(Some(&spec), 30);
    let read = Machine { directories, users, groups, paths, ..Machine::default() };
    let machines = [0, 1].map(|at| blank_with(&spec, at, read.clone()));
    let mut chosen = spec.clone();
    chosen.volumes[0].service.data_from = Some(hatui_provision::spec::DataSource::Node(1));

    [spec, chosen].map(|spec| checks_text(&hatui_provision::plan(&spec, &facts(machines.clone())).checks))
}

#[test]
fn plan_names_the_data_that_a_node_reports() {
    let Some(sandbox) = with_data() else { return };
    sandbox.shell("ln -s /usr /var/lib/shop/archive");
    let [open, chosen] = checks_of_plans(&sandbox);
    assert!(open.contains("ha-node-1 has /var/lib/shop (") && open.contains("KiB, last written 20"), "{open}");
    assert!(chosen.contains("/var/lib/shop/archive is a link to a directory outside"), "{chosen}");
}

#[test]
fn link_is_found_below_a_directory_whose_name_ends_in_a_newline() {
    let Some(sandbox) = with_data() else { return };
    sandbox.shell("mkdir '/var/lib/shop\n' && echo row >'/var/lib/shop\n/a' && ln -s /usr '/var/lib/shop\n/archive'");
    let (code, output) = run(&sandbox, &["copy", "/run/volume", "/run/volume/shop", "/var/lib/shop\n"]);
    assert!(code != Some(0) && output.contains("make the link relative"), "{output}");
}
