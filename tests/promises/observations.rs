//! A program that follows a watcher with released items alone.

use hatui::model::{Cluster, Feed, Observed};
use hatui::observe::{Decoded, FeedDecoder};
use hatui::wire::{NodeKey, Stamp};

const NONCE: &str = "0123456789abcdef";

const STATUS: &str = r#"<crm_mon><summary><current_dc present="true" name="a" id="1" with_quorum="true"/></summary>
<nodes><node name="a" id="1" online="true" type="member"/></nodes>
<tickets><ticket id="site" status="granted" standby="false"/></tickets></crm_mon>"#;

#[test]
fn released_decoder_feeds_the_model() {
    let node = NodeKey::new("a");
    let at = Stamp::from_secs(1);
    let stream = format!("@hatui {NONCE} hello v=1\n@hatui {NONCE} document rc=0 bytes={}\n{STATUS}\n", STATUS.len());
    let mut decoder = FeedDecoder::new(node.clone(), Feed::Pacemaker, NONCE).unwrap();
    let mut cluster = Cluster::new([node], at);
    let mut facts = Vec::new();

    decoder.push(stream.as_bytes(), at, |item| {
        if let Decoded::Observed(observation) = item {
            cluster.apply(&observation);
            facts.push(observation.seen);
        }
    });
    cluster.refresh(at);

    assert!(matches!(facts[..], [Observed::Hello(..), Observed::Pacemaker(_)]), "{facts:?}");
    assert_eq!(cluster.state().status.as_ref().unwrap().members[0].name.as_str(), "a");
}
