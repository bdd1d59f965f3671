//! Lookup time and memory at 500 and 5,000 articles, with four passages each and vectors of 384 dimensions.
//! Run `cargo bench -p holdfast-knowledge` on Linux. It fails above a p95 of 30 ms or 200 MB.
#![expect(clippy::disallowed_methods, reason = "a benchmark measures real time")]

use std::error::Error;
use std::sync::Arc;
use std::time::Instant;

use holdfast_knowledge::Article;
use holdfast_knowledge::catalog::Catalog;
use holdfast_knowledge::index::{Index, Query, Scope};
use holdfast_knowledge::vectors::{self, Vector, Vectors};

const LOOKUPS: usize = 400;
const DIMENSIONS: usize = 384;
const VOCABULARY_SIZE: f32 = 50_000.0;
const P95_MS_MAX: f64 = 30.0;
const MEGABYTES_MAX: u64 = 200;

struct Generator(u64);

impl Generator {
    fn fraction(&mut self) -> f32 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 40) as f32 / (1 << 24) as f32
    }

    /// Words of five letters, whose frequencies follow Zipf's law.
    fn text(&mut self, words: usize) -> String {
        let letters =
            |rank: u32| (0..5).map(move |place| char::from(b'a' + (rank / 26_u32.pow(place) % 26) as u8));
        (0..words).flat_map(|_| letters(VOCABULARY_SIZE.powf(self.fraction()) as u32).chain([' '])).collect()
    }

    fn vector(&mut self) -> Vector {
        Vector::new(&[(); DIMENSIONS].map(|()| self.fraction() - 0.5))
            .expect("random values have a direction")
    }

    fn article(&mut self, number: usize) -> Article {
        let text = [(); 4].map(|()| self.text(130)).join("\n\n");
        Article { id: number.to_string(), title: self.text(6), text, ..Article::default() }
    }
}

fn peak_megabytes() -> Result<u64, Box<dyn Error>> {
    let status = std::fs::read_to_string("/proc/self/status")?;
    let kibibytes =
        status.split_whitespace().skip_while(|word| *word != "VmHWM:").nth(1).ok_or("no VmHWM")?;
    Ok(kibibytes.parse::<u64>()? * 1_024 / 1_000_000)
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut random = Generator(1);
    let mut is_within_limits = true;
    for count in [500, 5_000] {
        let articles = (0..count).map(|number| random.article(number)).collect();
        let catalog = Arc::new(Catalog::default().next_version(articles, |_| false)?);
        let started = Instant::now();
        let index = Index::build(catalog.clone())?;
        let built = started.elapsed();
        let inputs = vectors::embedding_inputs(&catalog);
        let vectors =
            Vectors::new(&catalog, &inputs, inputs.iter().map(|it| (it.hash, random.vector())).collect());
        println!("{count} articles, {} passages: indexed in {built:.2?}", inputs.len());
        for (method, vectors) in [("keywords", None), ("hybrid", Some(&vectors))] {
            let mut millis = Vec::new();
            for _ in 0..LOOKUPS {
                let text = random.text(20);
                let vector = random.vector();
                let started = Instant::now();
                let embedding =
                    Some(&vector).zip(vectors.filter(|vectors| vectors.match_dimensions(&vector)));
                let query =
                    Query { text: &text, scope: &Scope::default(), latest: &catalog, embedding, limit: 3 };
                assert_eq!(index.search(&query)?.len(), 3);
                millis.push(started.elapsed().as_secs_f64() * 1e3);
            }
            millis.sort_by(f64::total_cmp);
            let median = millis[LOOKUPS / 2];
            let p95 = millis[LOOKUPS * 95 / 100];
            println!("  {method}: median {median:.1} ms, p95 {p95:.1} ms");
            is_within_limits &= p95 <= P95_MS_MAX;
        }
        // New entries, so that the second index shares no segment with the first.
        let copy = Catalog::default().next_version(catalog.articles().cloned().collect(), |_| false)?;
        let _next = Index::build(Arc::new(copy))?;
        let peak = peak_megabytes()?;
        println!("  peak memory of the process, with a second index being built: {peak} MB");
        is_within_limits &= peak <= MEGABYTES_MAX;
    }
    if is_within_limits { Ok(()) } else { Err("a limit was exceeded".into()) }
}
