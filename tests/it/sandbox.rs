//! No write of a test leaves its sandbox. Each target is a file that the test has made.

use std::fs;

use hatui_test_harness::{Sandbox, TempFolder};

#[test]
fn write_through_a_link_leaves_the_host_unchanged() {
    // A folder of the build, one that has a layer, and one on another mount.
    for place in [env!("CARGO_TARGET_TMPDIR"), "/tmp", "/dev/shm"] {
        let Some(sandbox) = Sandbox::start() else { return };
        let folder = TempFolder::within(place, "sandbox");
        let file = folder.join("file");
        fs::write(&file, "host\n").unwrap();
        for root in [String::new(), "/proc/1/root".to_owned(), format!("/proc/{}/root", std::process::id())] {
            let target = format!("{root}{}", file.display());
            sandbox.shell(&format!("ln -sf '{target}' /usr/sbin/hatui-link && (echo test >/usr/sbin/hatui-link || :)"));
            assert_eq!(fs::read_to_string(&file).unwrap(), "host\n", "{target}");
        }
        assert!(fs::symlink_metadata("/usr/sbin/hatui-link").is_err());
    }
}

#[test]
fn every_mount_of_the_host_is_read_only() {
    let Some(sandbox) = Sandbox::start() else { return };
    let writable =
        sandbox.shell("for at in / /usr/bin /usr/lib /var /dev /sys /proc/sys; do [ ! -w $at ] || echo $at; done");
    assert_eq!(writable, "");
}
