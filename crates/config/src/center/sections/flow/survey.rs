//! The built-in survey: a flow of two questions that runs after the chat. Its messages are texts of the
//! service, and its names contain a dot, which no configured name does.

use std::sync::LazyLock;

use super::steps::{ANSWERED_RESULT, AnswerKind, Ask, CLOSED_STEP, Flow, Say, Step, StepAction};
use crate::center::sections::reports::Survey;
use crate::center::sections::service::texts::ServiceText;

/// The flow's name.
pub const FLOW_NAME: &str = "built-in.survey";
/// The step that asks for the rating.
pub const STARS_STEP: &str = "survey.stars";
/// The step that asks for the comment.
pub const COMMENT_STEP: &str = "survey.comment";
const THANKS_STEP: &str = "survey.thanks";
/// The userdata key of the comment.
pub const COMMENT_KEY: &str = "customer.comment";
/// The userdata key that a client sets to `false` if it cannot show the survey.
pub const ASK_RATING_KEY: &str = "customer.ask_rating";
const COMMENT_TIMEOUT_MS: u64 = 600_000;

/// The survey's steps.
#[must_use]
pub fn flow() -> &'static Flow {
    static FLOW: LazyLock<Flow> = LazyLock::new(|| {
        let Survey { key, scores, .. } = Survey::default();
        let step = |name: &str, verb| Step { name: name.to_owned(), verb, ..Step::default() };
        let is_rated = format!("result in {scores:?}");
        let stars = Ask { choices: scores, save: Some(key), ..Ask::default() };
        let comment =
            Ask { save: Some(COMMENT_KEY.to_owned()), expect: Some(AnswerKind::Text), ..Ask::default() };
        let steps = vec![
            // It only marks the others as steps after the chat.
            Step { condition: Some("false".to_owned()), ..step(CLOSED_STEP, StepAction::Pass) },
            step(STARS_STEP, StepAction::Ask(stars)),
            Step {
                condition: Some(is_rated),
                within: Some(COMMENT_TIMEOUT_MS),
                ..step(COMMENT_STEP, StepAction::Ask(comment))
            },
            Step {
                condition: Some(format!("result == '{ANSWERED_RESULT}'")),
                ..step(THANKS_STEP, StepAction::Say(Say::default()))
            },
        ];
        Flow { steps }
    });
    &FLOW
}

/// The text that a step of the survey sends; `None` for any other step.
#[must_use]
pub fn step_text(step: &str) -> Option<ServiceText> {
    match step {
        STARS_STEP => Some(ServiceText::Survey),
        COMMENT_STEP => Some(ServiceText::SurveyComment),
        THANKS_STEP => Some(ServiceText::SurveyThanks),
        _ => None,
    }
}

/// The number in a rating that is typed as `⭐⭐⭐⭐`, `4/5` or `4 stars`.
#[must_use]
pub fn parse_stars(text: &str) -> Option<String> {
    let text: String = text.chars().filter(|c| !c.is_whitespace() && !"\u{fe0f}.!☆".contains(*c)).collect();
    let is_star = |c: char| "⭐★🌟*".contains(c);
    if !text.is_empty() && text.chars().all(is_star) {
        return Some(text.chars().count().to_string());
    }
    let (number, unit) = text.split_at_checked(1)?;
    let is_unit =
        ["/5", "star", "stars"].contains(&unit.to_lowercase().as_str()) || unit.chars().all(is_star);
    is_unit.then(|| number.to_owned())
}
