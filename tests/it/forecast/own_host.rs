//! Previews of actions that would end hatui itself.

use hatui_model::model::cluster::own_host::OwnHost;

use super::{Pair, WITH_FENCING};

#[tokio::test(start_paused = true)]
async fn preview_says_when_it_takes_away_the_host_of_hatui() {
    const MOVE: &str = "resource move web ha-node-2";
    const ON_VOLUME: Option<&str> = Some("hatui or its shell uses /srv/store");
    let mut pair = Pair::start(WITH_FENCING).await;
    for (host, folder, command, remark) in [
        ("ha-node-1", "/srv/store/www", MOVE, ON_VOLUME),
        ("ha-node-1", "/srv/store", "node standby ha-node-1", ON_VOLUME),
        ("ha-node-1", "/srv/store", "resource restart web", ON_VOLUME),
        ("ha-node-1", "/srv/store", "cluster stop --all", ON_VOLUME),
        ("ha-node-1", "/srv/store2", MOVE, None),
        ("ha-node-2", "/srv/store", MOVE, None),
        ("ha-node-2", "/", "fence ha-node-2", Some("hatui runs on ha-node-2")),
        ("ha-node-1", "/", "fence ha-node-2", None),
    ] {
        pair.0.app.session.set_host(OwnHost::new(host, vec![folder.into()]), "root");
        let page = pair.preview(command).await;
        assert_eq!(
            page.contains(remark.unwrap_or("hatui can be killed")),
            remark.is_some(),
            "{host}, {command}:\n{page}"
        );
    }
}
