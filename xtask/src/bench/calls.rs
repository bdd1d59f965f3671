//! Sends many requests from a fixed number of threads.

use anyhow::Context as _;

const THREADS: usize = 32;

/// The results for each number below `count`, in order. Every thread has its own clients.
pub fn in_parallel<C, T: Send>(
    count: usize,
    connect: impl Fn() -> C + Sync,
    work: impl Fn(&C, usize) -> anyhow::Result<T> + Sync,
) -> anyhow::Result<Vec<T>> {
    let share = &|thread: usize| -> anyhow::Result<Vec<T>> {
        let clients = connect();
        (count * thread / THREADS..count * (thread + 1) / THREADS)
            .map(|number| work(&clients, number))
            .collect()
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..THREADS).map(|thread| scope.spawn(move || share(thread))).collect();
        let mut all = Vec::new();
        for thread in threads {
            all.extend(thread.join().ok().context("a client panicked")??);
        }
        Ok(all)
    })
}
