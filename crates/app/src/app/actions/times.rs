//! The measured times, together with those that only the history knows.

use crate::app::App;
use crate::session::DurationRecord;

impl App {
    /// The durations in this cluster, newest first: of this and earlier sessions, and of the history once that is read.
    pub fn times(&self) -> impl Iterator<Item = &DurationRecord> {
        self.session.times()
    }

    /// The records that have a downtime and are wanted, newest first. Each frame asks for a few, so it sorts none.
    pub fn newest_outages(&self, most: usize, is_wanted: impl Fn(&DurationRecord) -> bool) -> Vec<&DurationRecord> {
        let mut newest: Vec<&DurationRecord> = Vec::new();
        for time in self.session.unsorted_times().filter(|time| time.down.is_some()) {
            let place = newest.partition_point(|other| other.at >= time.at);
            if place < most && is_wanted(time) {
                newest.insert(place, time);
                newest.truncate(most);
            }
        }
        newest
    }
}
