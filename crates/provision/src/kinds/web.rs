//! A web site: nginx serves a directory of the volume at the service address.

use core::net::{IpAddr, SocketAddr};

use super::{Kind, KindPrograms, Obstacle, ServiceFile, Site};
use crate::Machine;
use crate::os::Os;

pub(super) struct Web;

impl Kind for Web {
    fn title(&self) -> &'static str {
        "a web site"
    }

    fn packages(&self, _os: Os) -> Vec<String> {
        vec!["nginx".to_owned(), "curl".to_owned()]
    }

    fn folder(&self) -> &'static str {
        "www"
    }

    fn local_directory(&self, _os: Os) -> Option<String> {
        Some("/var/www/html".to_owned())
    }

    fn unit(&self) -> &'static str {
        "nginx.service"
    }

    fn agents(&self) -> &'static [&'static str] {
        &["nginx"]
    }

    fn restricts_clients(&self) -> bool {
        false
    }

    fn files(&self, site: &Site<'_>) -> Vec<ServiceFile> {
        let (listen, root) = (SocketAddr::new(site.address, 80), &site.directory);
        let text = format!(
            "server {{\n\tlisten {listen};\n\troot {root};\n\tadd_header X-Served-By $hostname;\n\
             \tlocation = /index.html {{\n\t\tssi on;\n\t}}\n\
             \t# Hidden files and the sources of programs can contain passwords.\n\
             \tlocation ~ /\\.(?!hatui-test/|well-known/)|\\.php$ {{\n\t\treturn 404;\n\t}}\n}}\n"
        );
        vec![ServiceFile { path: "/etc/nginx/conf.d/hatui.conf".to_owned(), text }]
    }

    /// The default site listens on all addresses. A reload cannot narrow a socket that is open.
    fn displaced_links<'m>(&self, machine: &'m Machine) -> &'m [String] {
        &machine.nginx_default_sites
    }

    fn risk(&self, machine: &Machine) -> Option<&'static str> {
        (!self.displaced_links(machine).is_empty())
            .then_some("nginx serves /var/www/html at the address of the node, hidden files and .php too")
    }

    /// Such a site can have rules that protect its files, which the new one would serve.
    fn obstacle(&self, _site: &Site<'_>, machine: &Machine, _uses_volume: bool) -> Option<Obstacle> {
        let site = machine.nginx_sites.first()?;
        Some(Obstacle {
            what: format!("nginx has a site of your own in {site}, whose requests the new one would take"),
            fix: "to keep that site, use in place of `kind`: units = [\"nginx\"], and its directory in `data`"
                .to_owned(),
        })
    }

    fn connection(&self, address: IpAddr, directory: &str) -> String {
        format!("The web site is at http://{}/, and its pages are in {directory}", super::host(address))
    }

    fn programs(&self) -> &'static KindPrograms {
        &KindPrograms {
            steps: include_str!("web.sh"),
            client: concat!(include_str!("web.sh"), include_str!("client.sh")),
            record: "request",
            writes: false,
        }
    }
}
