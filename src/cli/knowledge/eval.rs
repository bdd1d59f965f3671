//! `holdfast knowledge eval`: runs the bot's search and answer checks in this process, without conversations.

use std::collections::HashMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use clap::Args;
use holdfast_config::center::integrations::{KnowledgeSettings, Model};
use holdfast_config::center::{Center, Service};
use holdfast_integrations::Outbound;
use holdfast_integrations::knowledge::assist::ModelMasks;
use holdfast_integrations::knowledge::embeddings::{Embedder, TEXTS_PER_REQUEST};
use holdfast_integrations::knowledge::search::{Library, SearchOptions, generate};
use holdfast_integrations::model::Feature;
use holdfast_knowledge::catalog::Catalog;
use holdfast_knowledge::eval::{self, EmailReport, Question, Report, Trial};
use holdfast_knowledge::import::Importer;
use holdfast_knowledge::index::{Index, Scope};
use holdfast_knowledge::vectors::{self, Vectors};
use holdfast_runtime::SystemRuntime;
use serde::Serialize;

use super::{ARTICLES_FILE, add_path, export, print_problems, read_bounded, usage_error};
use crate::cli::{Remote, UsageError};
use crate::exit::Exit;

/// The deadline of each request to a model, in milliseconds. An evaluation measures results, not speed.
const MODEL_TIMEOUT_MS: u64 = 300_000;
const EMBEDDINGS_MODEL: &str = "embeddings";
const CHAT_MODEL: &str = "chat";

/// Options of `knowledge eval`.
#[derive(Debug, Args)]
#[command(after_help = "\
Each question has `question` and `articles`, the ids of the right articles. Without any, the bot must decline.
`phrases` and `language` are optional. Models and thresholds come from the options, not from a node. API keys
come from HOLDFAST_EMBEDDINGS_KEY and HOLDFAST_CHAT_KEY.

Examples:
  holdfast knowledge eval questions.csv --articles help/ --min-top3 80
  holdfast knowledge eval questions.jsonl --embeddings-url http://127.0.0.1:8081/v1")]
pub struct Eval {
    /// A CSV, .xlsx or JSON Lines file
    questions: PathBuf,
    /// A file or folder, as for `import`; may be repeated [default: the node's articles]
    #[arg(long, value_name = "PATH")]
    articles: Vec<PathBuf>,
    /// Exit with 1 if a right article is among the first three less often than this
    #[arg(long, value_name = "PERCENT", value_parser = parse_percent)]
    min_top3: Option<f64>,
    /// Search only this unit's articles [default: all units]
    #[arg(long, value_name = "NAME")]
    unit: Option<String>,
    /// The score from 0 to 100 that the best article needs [default: 25, or 45 with embeddings]
    #[arg(long, value_name = "SCORE", value_parser = clap::value_parser!(u32).range(0..=100))]
    threshold: Option<u32>,
    /// The base URL of an OpenAI-compatible embeddings API [default: keywords only]
    #[arg(long, value_name = "URL")]
    embeddings_url: Option<String>,
    /// The name of the embedding model, if the server has several
    #[arg(long, value_name = "NAME", requires = "embeddings_url")]
    embeddings_model: Option<String>,
    /// As `query_prefix` in the configuration
    #[arg(long, value_name = "TEXT", requires = "embeddings_url")]
    query_prefix: Option<String>,
    /// As `passage_prefix` in the configuration
    #[arg(long, value_name = "TEXT", requires = "embeddings_url")]
    passage_prefix: Option<String>,
    /// The base URL of an OpenAI-compatible chat API, to check generated answers too
    #[arg(long, value_name = "URL")]
    chat_url: Option<String>,
    /// The name of the chat model, if the server has several
    #[arg(long, value_name = "NAME", requires = "chat_url")]
    chat_model: Option<String>,
    /// Print the report as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    node: Remote,
}

/// What the command prints.
#[derive(Serialize)]
struct Evaluation {
    #[serde(flatten)]
    chat: Report,
    #[serde(flatten)]
    email: EmailReport,
}

fn parse_percent(text: &str) -> Result<f64, &'static str> {
    let number = text.trim_end_matches('%').parse::<f64>().ok();
    number.filter(|it| *it == 0.0 || (1.0..=100.0).contains(it)).ok_or("expected a percentage such as 80")
}

pub(super) async fn run(options: &Eval) -> anyhow::Result<Exit> {
    let name = options.questions.display().to_string();
    let bytes = read_bounded(&options.questions).map_err(|error| UsageError(format!("{name}: {error}")))?;
    let (questions, warnings) = eval::read_questions(&name, &bytes).map_err(usage_error)?;
    print_problems(&[], &warnings);
    let catalog = Arc::new(options.catalog().await?);
    let unknown: Vec<_> =
        questions.iter().flat_map(|it| &it.articles).filter(|id| catalog.get(id).is_none()).collect();
    if let Some(first) = unknown.first() {
        eprintln!("warning: {} labels name no article, such as `{first}`", unknown.len());
    }
    let center = Arc::new(options.center());
    let outbound = Outbound::new(SystemRuntime::start(), holdfast_api::auth::links::sign);
    let vectors = match Embedder::new(&outbound, &center) {
        Some(embedder) => Some(Arc::new(embed(&embedder, &catalog).await?)),
        None => None,
    };
    let index = Arc::new(Index::build(catalog.clone())?);
    let report = options.measure(&Library { outbound, center, catalog, index, vectors }, questions).await?;
    if options.json {
        println!("{}", serde_json::to_string_pretty(&report)?);
    } else {
        print!("{}{}", report.chat, report.email);
    }
    if let Some(minimum) = options.min_top3 {
        let reached = report
            .chat
            .top3
            .percent
            .context("no question names an article, so --min-top3 cannot be checked")?;
        anyhow::ensure!(reached >= minimum, "top three is {reached:.1}%, below the minimum of {minimum}%");
    }
    Ok(Exit::Success)
}

async fn embed(embedder: &Embedder, catalog: &Catalog) -> anyhow::Result<Vectors> {
    let inputs = vectors::embedding_inputs(catalog);
    let mut found = HashMap::new();
    eprintln!("embedding {} passages", inputs.len());
    for batch in inputs.chunks(TEXTS_PER_REQUEST) {
        found.extend(embedder.embed_batch(batch).await.context("the embedding model failed")?);
        if let Some(input) = batch.iter().find(|input| !found.contains_key(&input.hash)) {
            anyhow::bail!(
                "the embedding model rejected a passage of `{}`; it may be too long",
                input.article_id
            );
        }
    }
    Ok(Vectors::new(catalog, &inputs, found))
}

impl Eval {
    async fn catalog(&self) -> anyhow::Result<Catalog> {
        let mut importer = Importer::default();
        self.articles.iter().for_each(|path| add_path(&mut importer, path));
        if self.articles.is_empty() {
            let lines = export(&self.node, None).await?;
            anyhow::ensure!(!lines.is_empty(), "the node has no articles; import some, or use --articles");
            importer.add(ARTICLES_FILE, || Ok(lines));
        }
        let (imported, warnings) = importer.finish(false).map_err(usage_error)?;
        print_problems(&imported.skipped, &warnings);
        Ok(Catalog::default().next_version(imported.articles, |_| false).map_err(usage_error)?)
    }

    fn center(&self) -> Center {
        let model = |name: &str, url: &Option<String>, model: &Option<String>, variable: &str| {
            let model = Model {
                url: url.clone()?.into(),
                model: model.clone().unwrap_or_else(|| name.to_owned()),
                key: std::env::var(variable).unwrap_or_default().into(),
                answer_within: MODEL_TIMEOUT_MS,
                ..Model::default()
            };
            Some((name.to_owned(), model))
        };
        let models = [
            model(EMBEDDINGS_MODEL, &self.embeddings_url, &self.embeddings_model, "HOLDFAST_EMBEDDINGS_KEY"),
            model(CHAT_MODEL, &self.chat_url, &self.chat_model, "HOLDFAST_CHAT_KEY"),
        ];
        let default = KnowledgeSettings::default();
        let settings = KnowledgeSettings {
            embeddings: self.embeddings_url.as_ref().map(|_| EMBEDDINGS_MODEL.to_owned()),
            keyword_threshold: self.threshold.unwrap_or(default.keyword_threshold),
            hybrid_threshold: self.threshold.unwrap_or(default.hybrid_threshold),
            query_prefix: self.query_prefix.clone().unwrap_or_default(),
            passage_prefix: self.passage_prefix.clone().unwrap_or_default(),
            ..default
        };
        Center {
            models: models.into_iter().flatten().collect(),
            knowledge: Some(settings),
            ..Center::default()
        }
    }

    async fn measure(&self, library: &Library, questions: Vec<Question>) -> anyhow::Result<Evaluation> {
        let chat =
            library.outbound.model_client(&library.center, Some(&CHAT_MODEL.to_owned()), Feature::Answer);
        let masks = ModelMasks::for_service(&library.center, &Service::default());
        let mut trials = Vec::new();
        let mut threshold = 0;
        for question in questions {
            let scope = Scope {
                unit: self.unit.clone(),
                service: None,
                language: question.language.clone(),
                includes_internal: false,
            };
            let search = SearchOptions {
                embedding_timeout: Duration::from_millis(MODEL_TIMEOUT_MS),
                ..SearchOptions::new(Feature::BotLookup, scope)
            };
            let text = masks.apply(&question.question);
            let found = library.find(&search, &text).await?;
            if let Some(failure) = &found.embedding_failure {
                anyhow::bail!("the embedding model failed: {failure}");
            }
            let generated = match chat.as_ref().filter(|_| found.reaches_threshold()) {
                Some(chat) => Some(
                    generate(chat, &found.hits, vec![("user", text)])
                        .await
                        .context("the chat model failed")?,
                ),
                None => None,
            };
            threshold = found.threshold;
            trials.push(Trial { question, hits: found.hits, generated });
        }
        let method = if library.vectors.is_some() { "hybrid" } else { "keywords" };
        Ok(Evaluation {
            chat: Report::new(method, threshold, &trials),
            email: EmailReport::new(threshold, &trials),
        })
    }
}
