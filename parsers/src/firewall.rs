//! Whether the rules of `iptables-save` and `nft list ruleset` drop each new IPv4 connection to a port.
//!
//! A condition that is not understood counts in favour of the packet, so a port is blocked only if that is certain.

use std::collections::BTreeMap;

/// Jumps can form a circle in hostile output.
const MOST_JUMPS: usize = 300;

/// The transport of a packet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Protocol {
    Tcp,
    Udp,
}

/// The chains of all tables.
#[derive(Debug, Default)]
pub struct Firewall<'a> {
    chains: BTreeMap<ChainName<'a>, Vec<&'a str>>,
    /// The chains for incoming packets, each with its policy if that drops them.
    inputs: Vec<(ChainName<'a>, Option<&'a str>)>,
    redirects: bool,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct ChainName<'a> {
    table: &'a str,
    chain: &'a str,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RuleMatch {
    No,
    Maybe,
    Yes,
}

enum RuleTarget<'a> {
    Accept,
    Drop,
    Return,
    Jump(&'a str),
    Goto(&'a str),
}

enum ChainEnd<'a> {
    MayPass,
    Dropped(&'a str),
    Returned,
}

struct PacketWalk<'f, 'a> {
    firewall: &'f Firewall<'a>,
    protocol: &'static str,
    port: u16,
    jumps: usize,
}

impl<'a> Firewall<'a> {
    /// Reads the output of both tools.
    pub fn read(text: &'a str) -> Self {
        let mut firewall = Self {
            redirects: ["dnat ip", "dnat to", "redirect to", "-j DNAT", "-j REDIRECT"]
                .iter()
                .any(|mark| text.contains(mark)),
            ..Self::default()
        };
        let mut name = ChainName::default();
        for line in text.lines().map(str::trim) {
            let second = line.split(' ').nth(1).unwrap_or_default();
            if line.starts_with('*') || line.starts_with("table ") {
                name = ChainName { table: line, chain: "" };
            } else if line.starts_with("flags ") && line.contains("dormant") {
                name.table = "";
            } else if line.starts_with(":INPUT ") {
                firewall
                    .inputs
                    .push((ChainName { chain: "INPUT", ..name }, (second == "DROP").then_some("-P INPUT DROP")));
            } else if line.starts_with("-A ") {
                firewall.chains.entry(ChainName { chain: second, ..name }).or_default().push(line);
            } else if line.starts_with("chain ") || line == "}" {
                name.chain = second;
            } else if line.starts_with("type ") {
                if line.contains(" hook input ") && matches!(name.table.split(' ').nth(1), Some("ip" | "inet")) {
                    firewall.inputs.push((name, line.contains("policy drop").then_some(line)));
                }
            } else if !name.chain.is_empty() {
                firewall.chains.entry(name).or_default().push(line);
            }
        }
        firewall
    }

    /// The rule or the policy that drops the packet, whoever sends it.
    pub fn blocking_rule(&self, protocol: Protocol, port: u16) -> Option<&'a str> {
        let protocol = if protocol == Protocol::Tcp { "tcp" } else { "udp" };
        let mut walk = PacketWalk { firewall: self, protocol, port, jumps: 0 };
        self.inputs.iter().find_map(|(name, policy)| match walk.chain(*name) {
            ChainEnd::MayPass => None,
            ChainEnd::Dropped(rule) => Some(rule),
            ChainEnd::Returned => *policy,
        })
    }
}

impl RuleMatch {
    fn of(matches: bool) -> Self {
        if matches { Self::Yes } else { Self::No }
    }
}

impl<'a> PacketWalk<'_, 'a> {
    fn chain(&mut self, name: ChainName<'a>) -> ChainEnd<'a> {
        self.jumps += 1;
        if self.jumps > MOST_JUMPS {
            return ChainEnd::MayPass;
        }
        for rule in self.firewall.chains.get(&name).into_iter().flatten() {
            let Some((matches, target)) = self.rule(rule) else { continue };
            let end = match target {
                RuleTarget::Accept => ChainEnd::MayPass,
                RuleTarget::Drop => ChainEnd::Dropped(rule),
                RuleTarget::Return => ChainEnd::Returned,
                RuleTarget::Goto(chain) => self.chain(ChainName { chain, ..name }),
                RuleTarget::Jump(chain) => match self.chain(ChainName { chain, ..name }) {
                    ChainEnd::Returned => continue,
                    end => end,
                },
            };
            match end {
                _ if matches == RuleMatch::Yes => return end,
                ChainEnd::Dropped(_) => {}
                ChainEnd::MayPass | ChainEnd::Returned => return ChainEnd::MayPass,
            }
        }
        ChainEnd::Returned
    }

    /// `None`: it does not match, or decides nothing.
    fn rule(&self, rule: &'a str) -> Option<(RuleMatch, RuleTarget<'a>)> {
        // A negation or a concatenation changes the meaning of the terms around it.
        let is_plain = !rule.contains(" !") && !rule.contains(" . ");
        let mut matches = RuleMatch::Yes;
        let terms = terms(rule);
        let mut rest = &terms[..];
        let target = loop {
            match *rest {
                [] => return None,
                ["accept" | "queue" | "vmap", ..] | ["-j", "ACCEPT" | "NFQUEUE" | "QUEUE", ..] => {
                    break RuleTarget::Accept;
                }
                ["drop" | "reject", ..] | ["-j", "DROP" | "REJECT", ..] => break RuleTarget::Drop,
                ["return", ..] | ["-j", "RETURN", ..] => break RuleTarget::Return,
                ["jump" | "-j", chain, ..] => break RuleTarget::Jump(chain),
                ["goto" | "-g", chain, ..] => break RuleTarget::Goto(chain),
                _ => {}
            }
            let (length, result) = if is_plain { self.condition(rest) } else { (1, RuleMatch::Maybe) };
            matches = matches.min(result);
            rest = &rest[length..];
        };
        (matches != RuleMatch::No).then_some((matches, target))
    }

    /// The first condition: how many terms it has, and whether it holds.
    fn condition(&self, terms: &[&str]) -> (usize, RuleMatch) {
        match *terms {
            ["ct", "state", "vmap", states, ..] => (2, self.has_state(states)),
            [_, _, "vmap", ..] | [_, "vmap", ..] => (1, RuleMatch::Maybe),
            ["-m", "tcp" | "udp" | "multiport" | "state" | "conntrack" | "comment" | "addrtype", ..]
            | ["-A" | "--comment" | "packets" | "bytes" | "prefix", _, ..]
            | ["--dst-type", "LOCAL", ..] => (2, RuleMatch::Yes),
            ["counter" | "log", ..] => (1, RuleMatch::Yes),
            ["-p", list, ..] => (2, self.has_protocol(list)),
            ["meta", "l4proto", list, ..] | ["ip", "protocol", list, ..] => (3, self.has_protocol(list)),
            ["--dport" | "--dports", list, ..] => (2, self.has_port(list)),
            [protocol @ ("tcp" | "udp"), "dport", list, ..] => {
                (3, self.has_protocol(protocol).min(self.has_port(list)))
            }
            ["--state" | "--ctstate", states, ..] => (2, self.has_state(states)),
            ["ct", "state", states, ..] => (3, self.has_state(states)),
            ["ct", "status", "dnat", ..] if !self.firewall.redirects => (3, RuleMatch::No),
            ["-i" | "iif" | "iifname", "lo" | "\"lo\"", ..] | ["icmp" | "icmpv6" | "ip6", ..] => (1, RuleMatch::No),
            _ => (1, RuleMatch::Maybe),
        }
    }

    fn has_protocol(&self, list: &str) -> RuleMatch {
        if members(list).any(|name| !name.starts_with(char::is_alphabetic)) {
            return RuleMatch::Maybe;
        }
        RuleMatch::of(members(list).any(|name| name == self.protocol))
    }

    fn has_port(&self, list: &str) -> RuleMatch {
        let mut best = RuleMatch::No;
        for range in members(list) {
            let (first, last) = range.split_once([':', '-']).unwrap_or((range, range));
            best = best.max(match (first.parse::<u16>(), last.parse()) {
                (Ok(first), Ok(last)) => RuleMatch::of((first..=last).contains(&self.port)),
                _ => RuleMatch::Maybe,
            });
        }
        best
    }

    /// Two ends that send to each other over UDP have an established connection. Another table can exempt a packet from tracking.
    fn has_state(&self, states: &str) -> RuleMatch {
        let states = states.to_ascii_lowercase();
        let may_be_untracked = states.contains("untracked") && !states.contains("new");
        if self.protocol == "udp" || may_be_untracked || (self.firewall.redirects && states.contains("dnat")) {
            return RuleMatch::Maybe;
        }
        RuleMatch::of(states.contains("new"))
    }
}

fn members(list: &str) -> impl Iterator<Item = &str> {
    list.split(['{', '}', ',', ' ']).filter(|member| !member.is_empty())
}

/// A set in braces and a text in quotes are one term each.
fn terms(rule: &str) -> Vec<&str> {
    let mut terms = Vec::new();
    let mut rest = rule;
    while !rest.is_empty() {
        let end = match rest.as_bytes()[0] {
            b'{' => rest.find('}').map(|at| at + 1),
            b'"' => rest[1..].find('"').map(|at| at + 2),
            _ => rest.find(' '),
        };
        let (term, after) = rest.split_at(end.unwrap_or(rest.len()));
        terms.push(term);
        rest = after.trim_start();
    }
    terms
}

#[cfg(test)]
mod tests {
    use super::Protocol::{Tcp, Udp};
    use super::*;

    #[test]
    fn port_is_blocked_only_if_no_sender_can_pass() {
        for (rules, blocked) in [
            ("-p tcp -m tcp --dport 70:90 -j DROP", true),
            ("-p udp -m udp --dport 80 -j DROP", false),
            ("-s 10.0.0.1/32 -j DROP", false),
            ("-p tcp -m tcp ! --dport 80 -j DROP", false),
            ("-i lo -j ACCEPT;-m state --state RELATED,ESTABLISHED -j ACCEPT;-p icmp -j ACCEPT;-j LOG;-j REJECT", true),
            ("-s 10.0.0.0/8 -p tcp -m multiport --dports 22,80 -j ACCEPT;-j DROP", false),
            ("-m comment --comment \"do not accept\" -j DROP", true),
            ("-j INPUT;-j DROP", false),
        ] {
            let text = format!("*filter\n:INPUT ACCEPT [0:0]\n-A INPUT {}\nCOMMIT", rules.replace(';', "\n-A INPUT "));
            assert_eq!(Firewall::read(&text).blocking_rule(Tcp, 80).is_some(), blocked, "{rules}");
        }
    }

    #[test]
    fn zones_of_nftables_are_followed() {
        let firewall = Firewall::read(
            "table inet zones {\nchain input {\ntype filter hook input priority 10; policy drop;\n\
             ct state vmap { established : accept, invalid : drop }\nct status dnat accept\niifname \"lo\" accept\njump zones\n}\n\
             chain zones {\niifname \"eth0\" goto public\n}\n\
             chain public {\ntcp dport { 22, 2224 } ct state new accept\nmeta l4proto { icmp, ipv6-icmp } accept\nreject\n}\n}",
        );
        assert_eq!(firewall.blocking_rule(Tcp, 80), Some("type filter hook input priority 10; policy drop;"));
        assert_eq!(firewall.blocking_rule(Tcp, 2224), None);
        assert_eq!(firewall.blocking_rule(Udp, 5405), None);
    }
}
