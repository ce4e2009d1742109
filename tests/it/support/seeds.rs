//! Plays random cases on all cores.

use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::seeds;

pub(crate) fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len())]
}

/// Fails with the seeds whose play has panicked, and if more than half were refused. `play` returns whether it was confirmed.
pub(crate) fn play_all(count: u32, play: fn(u64) -> bool) {
    let seeds = seeds(count.into());
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let results: Vec<_> = std::thread::scope(|scope| {
        let play_one = |seed| std::panic::catch_unwind(|| play(seed)).map_err(|_| seed);
        let spawn = |first| {
            let own = seeds.clone().skip(first).step_by(threads);
            scope.spawn(move || own.map(play_one).collect::<Vec<_>>())
        };
        let players: Vec<_> = (0..threads).map(spawn).collect();
        players.into_iter().flat_map(|player| player.join().unwrap()).collect()
    });
    let broken: Vec<_> = results.iter().filter_map(|result| result.err()).collect();
    let confirmed = results.iter().filter(|result| **result == Ok(true)).count();
    println!("{} plays, {confirmed} confirmed", results.len());
    assert!(broken.is_empty(), "seeds that break a law: {broken:?}");
    assert!(results.len() < 4 || confirmed * 2 >= results.len(), "only {confirmed} plays were confirmed");
}
