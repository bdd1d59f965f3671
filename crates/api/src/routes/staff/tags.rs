//! Creates a tag. The route builds the edit of the configuration itself, and discloses nothing else of it.

use axum::Json;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::Center;
use holdfast_config::center::version::{VersionSource, text_hash};
use holdfast_config_editor::{Edit, Proposal};
use holdfast_text::normalize::{fold_name, searchable, single_line};
use serde::{Deserialize, Serialize};
use serde_json::{Map, json};
use utoipa::ToSchema;

use crate::http::Body;
use crate::policy::Caller;
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::RouteState;
use crate::routes::admin::config::{ConfigError, ConsoleMode, Submission, submit};

/// Attempts to store the tag while others change the configuration.
const SAVE_ATTEMPTS_MAX: usize = 3;
const NAME_CHARS_MAX: usize = 48;
const TITLE_HASH_DIGITS: usize = 6;
/// The storage level of `priority`. Storing the key would raise a lower one, which only an admin may do.
const PRIORITY_STORAGE_LEVEL: u32 = 7;

pub(super) fn routes() -> Routes {
    handlers![create_tag]
}

/// A tag to create.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewTag {
    /// Its display name.
    title: String,
    /// From 0 to 1,000. Conversations with a higher priority are served first.
    #[serde(default)]
    priority: i32,
}

/// A tag that exists.
#[derive(Serialize, ToSchema)]
struct CreatedTag {
    /// Its name, which is derived from the title.
    tag: String,
}

impl NewTag {
    /// The tag with this title in all of the units, if an earlier request has created it.
    fn find_existing(&self, center: &Center, units: &[String]) -> Result<Option<String>, Problem> {
        let title = fold_name(&self.title);
        let namesakes = center.tags.iter().filter(|(name, tag)| {
            fold_name(tag.title.as_ref().unwrap_or(name)) == title
                && (units.is_empty() || units.iter().any(|unit| tag.is_for(unit)))
        });
        let found = namesakes.clone().find(|(_, tag)| {
            tag.units.is_empty() || !units.is_empty() && units.iter().all(|unit| tag.is_for(unit))
        });
        if found.is_none() && namesakes.count() > 0 {
            let detail = "A tag with this title exists in some units. An admin can add the others to it.";
            return Err(Problem::field(Code::Malformed, "title", detail));
        }
        if found.is_some_and(|(_, tag)| tag.priority != self.priority) {
            let detail = "A tag with this title exists. Only an admin can change its priority.";
            return Err(Problem::field(Code::Malformed, "title", detail));
        }
        Ok(found.map(|(name, _)| name.clone()))
    }

    /// "Late delivery" becomes `late-delivery`. A deleted tag's name stays on conversations and contacts, so
    /// another title must not get it: a lossy name gets a hash, and a taken one the new version.
    fn unused_name(&self, center: &Center) -> String {
        let start: String = searchable(&self.title).chars().take(NAME_CHARS_MAX).collect();
        let words =
            start.split(|character: char| !character.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
        let words: Vec<&str> = words.collect();
        let mut stem = if words.is_empty() { "tag".to_owned() } else { words.join("-") };
        let title = fold_name(&self.title);
        if title.replace(' ', "-") != stem {
            stem = format!("{stem}-{}", &text_hash(&title)[..TITLE_HASH_DIGITS]);
        }
        let (mut name, mut number) = (stem.clone(), center.version);
        while center.tags.contains_key(&name) {
            number += 1;
            name = format!("{stem}-{number}");
        }
        name
    }

    fn config_edit(&self, name: &str, units: &[String]) -> Edit {
        let mut set = Map::from_iter([("title".to_owned(), json!(self.title))]);
        set.extend((self.priority != 0).then(|| ("priority".to_owned(), json!(self.priority))));
        set.extend((!units.is_empty()).then(|| ("units".to_owned(), json!(units))));
        Edit { section: "tag".to_owned(), name: name.to_owned(), create: true, set, ..Edit::default() }
    }
}

/// The error of the new tag, without those of other entries.
fn new_tag_problem(error: ConfigError) -> Problem {
    let ConfigError::Invalid { errors } = error else { return error.problem() };
    let Some(tag_error) = errors.into_iter().find(|error| error.path.split('.').next() == Some("tag")) else {
        let detail = "The configuration has an error that an admin must fix first.";
        return Problem { detail: detail.into(), ..Code::InvalidConfig.into() };
    };
    let field = if tag_error.key.as_deref() == Some("priority") { "priority" } else { "title" };
    Problem::field(Code::Malformed, field, tag_error.message)
}

/// Create a tag
///
/// A supervisor's tag is for their units, and an admin's for all. It becomes a new version of the
/// configuration. A retry returns the same tag.
#[utoipa::path(post, path = "/v1/tags", tag = "responses", request_body = NewTag,
    responses((status = 200, body = CreatedTag), (status = 403, description = "not_allowed"),
        (status = 409, description = "config_read_only, level_too_low"),
        (status = 412, description = "version_conflict"),
        (status = 422, description = "malformed_field, invalid_config")))]
async fn create_tag(
    state: SharedState,
    caller: Caller,
    Body(body): Body<NewTag>,
) -> Result<Json<CreatedTag>, Problem> {
    let permit = caller.tag_creator()?;
    let new = NewTag { title: single_line(&body.title).trim().to_owned(), ..body };
    if new.title.is_empty() {
        return Err(Problem::field(Code::Malformed, "title", "A tag must have a title."));
    }
    if RouteState::get_or_init(&state).console.mode() != ConsoleMode::Edit {
        return Err(Code::ConfigReadOnly.into());
    }
    for _ in 0..SAVE_ATTEMPTS_MAX {
        permit.router.refresh_center().await;
        let center = permit.router.center();
        if new.priority != 0 && center.level < PRIORITY_STORAGE_LEVEL {
            return Err(Code::LevelTooLow.into());
        }
        if let Some(tag) = new.find_existing(&center, &permit.new_tag_units)? {
            return Ok(Json(CreatedTag { tag }));
        }
        let tag = new.unused_name(&center);
        let submission = Submission {
            base_version: center.version,
            proposal: Proposal::Edits(vec![new.config_edit(&tag, &permit.new_tag_units)]),
            source: VersionSource::Console,
            note: String::new(),
            idempotency_key: state.random_id().0,
            dry_run: false,
        };
        match submit(&state, permit.router.as_ref(), &caller, submission).await {
            Ok(_) => return Ok(Json(CreatedTag { tag })),
            Err(ConfigError::Conflict { .. }) => {}
            Err(error) => return Err(new_tag_problem(error)),
        }
    }
    Err(Code::VersionConflict.into())
}
