//! The generation identifiers of DRBD, and how they relate two copies of a volume.
//!
//! DRBD gives each generation of the data a random number. A new one starts when a node writes without its peer, when a
//! copy is made usable by force, and after a resync. So two copies with the same number have the same data, and the
//! older numbers show which copy is newer, or that both changed.

use crate::model::values::ids::NodeName;

/// What DRBD writes as current generation into new metadata: there is no data yet.
const JUST_CREATED: u64 = 4;

/// The lowest bit is no part of the number: the node was Primary.
const PRIMARY: u64 = 1;

/// The generation identifiers of one copy of a volume, as `drbdadm get-gi` prints them. In DRBD 8.4 a copy has one set.
/// In DRBD 9 it has one for each peer, which differ in `bitmap` only. 0: none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Generations {
    /// The generation of the data on this node.
    pub current: u64,
    /// The generation that the peer had when it was lost: the bitmap marks what changed here since. 0 while the peer has
    /// the same data.
    pub bitmap: u64,
    /// Earlier generations, the youngest first. DRBD 8.4 keeps two, DRBD 9 keeps more and prints two.
    pub history: [u64; 2],
}

/// How the data of copy `a` relates to that of copy `b`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Relation {
    /// Both have the same generation, or both are new. Only blocks that were being written during a crash can differ.
    Equal,
    /// `a` has all data of `b` and more: DRBD would copy from `a` to `b`.
    AheadOf,
    /// `b` has all data of `a` and more: DRBD would copy from `b` to `a`.
    Behind,
    /// Both changed since they had the same data: a split brain.
    Diverged {
        /// The youngest generation that both had.
        common: u64,
    },
    /// The copies never had the same data, or too long ago: DRBD refuses to connect them.
    Unrelated,
    /// A copy has no generation, for instance after an aborted full resync.
    Unknown,
}

impl Generations {
    /// Whether the metadata is new, and no data was written or received yet.
    pub fn is_new(&self) -> bool {
        number(self.current) == JUST_CREATED
    }

    /// The earlier generations of the data, the newest first.
    fn earlier(&self) -> impl Iterator<Item = u64> {
        let [younger, older] = self.history;
        [self.bitmap, younger, older].into_iter().map(number).filter(|earlier| ![0, JUST_CREATED].contains(earlier))
    }

    /// Whether the copy had this generation before its current one.
    fn had(&self, generation: u64) -> bool {
        self.earlier().any(|earlier| earlier == generation)
    }
}

/// A generation without the role of the node.
fn number(generation: u64) -> u64 {
    generation & !PRIMARY
}

/// How two copies of a volume relate. For DRBD 9, pass the set of each node for the other one. The result is that of DRBD's
/// own comparison when two nodes connect, except that it does not change with the roles.
pub fn compare(a: &Generations, b: &Generations) -> Relation {
    let (ours, theirs) = (number(a.current), number(b.current));
    if ours == 0 || theirs == 0 {
        return Relation::Unknown;
    }
    if ours == theirs {
        return Relation::Equal;
    }
    if b.is_new() || a.had(theirs) {
        return Relation::AheadOf;
    }
    if a.is_new() || b.had(ours) {
        return Relation::Behind;
    }
    let common = a.earlier().find(|earlier| b.had(*earlier));
    common.map_or(Relation::Unrelated, |common| Relation::Diverged { common })
}

impl Relation {
    /// The relation as seen from the other copy.
    #[must_use]
    pub fn reversed(self) -> Self {
        match self {
            Self::AheadOf => Self::Behind,
            Self::Behind => Self::AheadOf,
            same => same,
        }
    }

    /// Describes the relation of the copies on two nodes, in one clause.
    pub fn explain(self, a: &NodeName, b: &NodeName) -> String {
        match self {
            Self::Equal => format!("{a} and {b} have the same generation of the data"),
            Self::AheadOf => format!("{a} has all the data from {b}, and newer changes"),
            Self::Behind => format!("{b} has all the data from {a}, and newer changes"),
            Self::Diverged { common } => {
                format!("{a} and {b} have both been Primary since they lost contact (generation {})", short(common))
            }
            Self::Unrelated => format!("{a} and {b} have unrelated data"),
            Self::Unknown => format!("unknown whether {a} or {b} is newer"),
        }
    }
}

/// The first digits of a generation, enough to distinguish two.
pub fn short(generation: u64) -> String {
    format!("{:08X}", number(generation) >> 32)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The set that `drbdadm get-gi` prints, without its flags.
    fn set(line: &str) -> Generations {
        let numbers: Vec<u64> = line.split(':').map(|part| u64::from_str_radix(part, 16).unwrap()).collect();
        let [current, bitmap, younger, older] = numbers[..] else { panic!("{line}") };
        Generations { current, bitmap, history: [younger, older] }
    }

    fn check(a: &str, b: &str, expected: Relation) {
        let (a, b) = (set(a), set(b));
        assert_eq!(compare(&a, &b), expected, "{a:X?} {b:X?}");
        assert_eq!(compare(&b, &a), expected.reversed(), "{b:X?} {a:X?}");
    }

    #[test]
    fn drbd_8_4_generations_are_compared() {
        // Both new; the initial sync; after it.
        let new = "0000000000000004:0000000000000000:0000000000000000:0000000000000000";
        check(new, new, Relation::Equal);
        let source = "7BEF501ECC2D8009:7081E55B3FE33084:0000000000000004:0000000000000000";
        check(source, "7081E55B3FE33084:0000000000000000:0000000000000000:0000000000000000", Relation::AheadOf);
        check(source, new, Relation::AheadOf);
        let after = "7BEF501ECC2D8009:0000000000000000:7081E55B3FE33084:0000000000000004";
        check(after, "7BEF501ECC2D8008:0000000000000000:7081E55B3FE33084:0000000000000004", Relation::Equal);
        // A split brain, and after it was resolved in favour of the first node.
        let (a, b) = (
            "852785405B458BE3:A2A5880687BED837:CB4E4A2A88210C39:CB4D4A2A88210C38",
            "04016703B95477BD:A2A5880687BED836:CB4E4A2A88210C38:CB4D4A2A88210C38",
        );
        check(a, b, Relation::Diverged { common: 0xA2A5_8806_87BE_D836 });
        let resolved = "852785405B458BE2:0000000000000000:71C69464D92111C0:A2A6880687BED837";
        check(resolved, resolved, Relation::Equal);
        // Two resources that were created apart have only the mark of new metadata in common.
        check(after, "1111111111111110:0000000000000000:2222222222222222:0000000000000004", Relation::Unrelated);
        check(after, "0000000000000000:0000000000000000:0000000000000000:0000000000000000", Relation::Unknown);
    }

    #[test]
    fn drbd_9_generations_are_compared() {
        check(
            "4101659C89430179:E5A4D39D1E5DA108:0000000000000000:0000000000000000",
            "E5A4D39D1E5DA108:0000000000000000:E5A4D39D1E5DA108:0000000000000000",
            Relation::AheadOf,
        );
        // The kernel logs for these two: target-use-bitmap by rule=bitmap-peer.
        check(
            "444730D8B657D27E:0000000000000000:077A883108368B6E:CC8A88060AC56C92",
            "312D77742A894E5B:444730D8B657D27F:1C40BB213B9ECB1C:077A883108368B6E",
            Relation::Behind,
        );
        // Connected again: the histories differ, the data does not.
        check(
            "312D77742A894E5B:0000000000000000:444730D8B657D27E:1C40BB213B9ECB1C",
            "312D77742A894E5A:0000000000000000:1C40BB213B9ECB1C:077A883108368B6E",
            Relation::Equal,
        );
    }

    #[test]
    fn explanation_names_newer_copy() {
        let (a, b) = (NodeName::new("ha-node-1"), NodeName::new("ha-node-2"));
        assert_eq!(Relation::Behind.explain(&a, &b), "ha-node-2 has all the data from ha-node-1, and newer changes");
        let split = Relation::Diverged { common: 0xA2A5_8806_87BE_D837 };
        assert_eq!(
            split.explain(&a, &b),
            "ha-node-1 and ha-node-2 have both been Primary since they lost contact (generation A2A58806)"
        );
    }
}
