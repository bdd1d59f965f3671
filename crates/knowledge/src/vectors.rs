//! Embeddings: unit vectors, and those of one model for the articles of one index.

use std::collections::HashMap;
use std::sync::Arc;

use serde_json::Value;

use crate::Hash;
use crate::catalog::Catalog;

/// The memory that a node's vectors may take.
pub const MEMORY_BYTES_MAX: usize = 128 << 20;
const DIMENSIONS_MAX: usize = 8_192;
/// Independent sums, which the compiler turns into vector instructions.
const SIMD_LANES: usize = 16;

/// A vector of length 1.
#[derive(Clone)]
pub struct Vector(Arc<[f32]>);

impl Vector {
    /// Scales the values; `None` if they have no direction, or are too many.
    #[must_use]
    pub fn new(values: &[f32]) -> Option<Self> {
        let length = dot(values, values).sqrt();
        (length.is_normal() && values.len() <= DIMENSIONS_MAX)
            .then(|| Self(values.iter().map(|value| value / length).collect()))
    }

    /// The vectors in a response of an OpenAI-compatible API, if it has one for each of `count` inputs.
    #[must_use]
    pub fn from_response(response: &Value, count: usize) -> Option<Vec<Self>> {
        let mut data: Vec<&Value> =
            response["data"].as_array().filter(|it| it.len() == count)?.iter().collect();
        data.sort_by_key(|entry| entry["index"].as_u64());
        let read = |entry: &Value| {
            let values =
                entry["embedding"].as_array()?.iter().map(|value| value.as_f64().map(|it| it as f32));
            Self::new(&values.collect::<Option<Vec<f32>>>()?)
        };
        data.into_iter().map(read).collect()
    }

    /// Reads the stored form.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (values, []) = bytes.as_chunks() else { return None };
        Self::new(&values.iter().copied().map(f32::from_le_bytes).collect::<Vec<_>>())
    }

    /// The stored form: little-endian floats.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        self.0.iter().flat_map(|value| value.to_le_bytes()).collect()
    }

    /// Its size in memory.
    #[must_use]
    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.0)
    }

    /// `None` for vectors of different sizes.
    pub(crate) fn cosine(&self, other: &Self) -> Option<f32> {
        (self.0.len() == other.0.len()).then(|| dot(&self.0, &other.0))
    }
}

fn dot(a: &[f32], b: &[f32]) -> f32 {
    let (a, a_rest) = a.as_chunks::<SIMD_LANES>();
    let (b, b_rest) = b.as_chunks::<SIMD_LANES>();
    let mut sums = [0.0; SIMD_LANES];
    for (a, b) in a.iter().zip(b) {
        sums.iter_mut().zip(a).zip(b).for_each(|((sum, a), b)| *sum += a * b);
    }
    sums.into_iter().chain(a_rest.iter().zip(b_rest).map(|(a, b)| a * b)).sum()
}

/// A text to embed.
pub struct EmbeddingInput {
    /// The hash of `text`, under which its vector is stored.
    pub hash: Hash,
    pub article_id: String,
    pub text: String,
}

/// The texts of all articles, in order.
#[must_use]
pub fn embedding_inputs(catalog: &Catalog) -> Vec<EmbeddingInput> {
    let texts =
        catalog.articles().flat_map(|it| it.embedding_inputs().into_iter().map(|text| (&it.id, text)));
    texts
        .map(|(id, text)| EmbeddingInput { hash: Hash::of(&[&text]), article_id: id.clone(), text })
        .collect()
}

/// The vectors of one model, for one version of the articles.
#[derive(Default)]
pub struct Vectors {
    by_text: HashMap<Hash, Vector>,
    /// By the hash of an article, in the order of its inputs.
    by_article: HashMap<Hash, Vec<Option<Vector>>>,
}

impl Vectors {
    /// Assigns vectors to the articles. `inputs` are those of the catalog.
    #[must_use]
    pub fn new(catalog: &Catalog, inputs: &[EmbeddingInput], by_text: HashMap<Hash, Vector>) -> Self {
        let articles = catalog.entries().zip(inputs.chunk_by(|a, b| a.article_id == b.article_id));
        let by_article = articles
            .map(|(entry, inputs)| {
                (entry.hash, inputs.iter().map(|it| by_text.get(&it.hash).cloned()).collect())
            })
            .collect();
        Self { by_text, by_article }
    }

    /// The vector of an [`EmbeddingInput`].
    #[must_use]
    pub fn get(&self, hash: Hash) -> Option<&Vector> {
        self.by_text.get(&hash)
    }

    /// Whether a query has the size of these vectors. It does not if the server now runs another model.
    #[must_use]
    pub fn match_dimensions(&self, query: &Vector) -> bool {
        self.by_text.values().all(|vector| vector.size_bytes() == query.size_bytes())
    }

    /// The similarity of each of an article's inputs that has a vector.
    pub(crate) fn cosines(&self, article: Hash, query: &Vector) -> impl Iterator<Item = Option<f32>> {
        self.by_article.get(&article).into_iter().flatten().map(|vector| vector.as_ref()?.cosine(query))
    }
}
