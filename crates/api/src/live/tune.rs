//! Temporary overrides of tuning constants, from lines `NAME=N` in the file `TUNE_FILE`.

pub(crate) fn tune(name: &str, default: u64, now_ns: u64) -> u64 {
    static CACHE: parking_lot::Mutex<(u64, String)> = parking_lot::Mutex::new((u64::MAX, String::new()));
    let mut cache = CACHE.lock();
    if cache.0 != now_ns >> 31 {
        let text = std::env::var("TUNE_FILE").ok().and_then(|file| std::fs::read_to_string(file).ok());
        *cache = (now_ns >> 31, text.unwrap_or_default());
    }
    cache.1.lines().find_map(|it| it.strip_prefix(name)?.strip_prefix('=')?.parse().ok()).unwrap_or(default)
}
