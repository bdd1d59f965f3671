//! The permit to edit articles. It follows the standard responses: admins edit all, and supervisors those that
//! belong only to their units.

use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_integrations::knowledge::Knowledge;
use holdfast_knowledge::Article;

use super::{Caller, Permission, Reach};

/// The articles that a caller may read and change in the editor.
#[derive(Clone)]
pub struct ArticleEditor {
    pub knowledge: Arc<Knowledge>,
    /// `None` for all units.
    pub units: Option<Vec<String>>,
}

impl Caller {
    /// The permit to edit articles.
    pub fn article_editor(&self) -> Result<ArticleEditor, Problem> {
        self.rights().require(Permission::EditResponses)?;
        let is_limited = self.rights().reach(Permission::EditResponses) != Reach::All;
        let knowledge = self.state.knowledge.get().ok_or(Code::Closing)?.clone();
        Ok(ArticleEditor { knowledge, units: is_limited.then(|| self.units().to_vec()) })
    }
}

impl ArticleEditor {
    /// Whether it is shared, or for one of the caller's units.
    pub fn may_read(&self, article: &Article) -> bool {
        self.units.as_ref().is_none_or(|own| own.iter().any(|unit| article.is_for_unit(unit)))
    }

    /// Whether it belongs only to the caller's units.
    pub fn may_change(&self, article: &Article) -> bool {
        self.units.as_ref().is_none_or(|own| article.belongs_only_to(own))
    }
}
