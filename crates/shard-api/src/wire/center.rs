//! The public part of the configuration, as an edge receives it.

use holdfast_base::codec::{Decoded, Keys, Peer, Row};
use holdfast_config::center::messaging::PublicPush;
use holdfast_config::center::{Appearance, FormField, Gms, Hours, Secret, TranslatedText, Upstream};

use super::{Fields, Writer};

/// The part of the configuration that the public API needs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct PublicCenter {
    #[peer(5)]
    pub version: u64,
    #[peer(6)]
    pub services: Vec<PublicService>,
    #[peer(10)]
    pub gms: Option<Gms>,
    #[peer(230)]
    pub push: Option<PublicPush>,
}

/// The part of a service that the public API needs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "independent keys of a service")]
pub struct PublicService {
    pub name: String,
    pub allows_anonymous: bool,
    /// Verifies signed identities.
    pub identity_key: Option<Secret>,
    pub title: Option<String>,
    pub appearance: Option<Appearance>,
    pub greeting: Option<TranslatedText>,
    /// `None` if it is always open.
    pub hours: Option<Hours>,
    /// The form that customers fill in before a conversation.
    pub form_fields: Vec<FormField>,
    /// The Genesys Mobile Services server that runs beside this one.
    pub gms: Option<Upstream>,
    /// For an asynchronous service, how long a closed conversation can be reopened, in milliseconds.
    pub reopen_within_ms: Option<u64>,
    /// Whether it takes a message when nobody can reply soon.
    pub leave_message: bool,
    /// Whether the reply to such a message can be emailed.
    pub reply_by_email: bool,
    pub has_inbox: bool,
    pub trusts_identity_claims: bool,
    /// Whether it runs the built-in survey.
    pub ask_rating: bool,
    /// Whether the widget reports the current page.
    pub track_page: bool,
    /// Whether a signed identity opens the customer's current conversation.
    pub resume_by_identity: bool,
    /// Whether agents see what a customer is typing.
    pub typing_preview: bool,
    /// Whether customers may search its public articles.
    pub answer_bot: bool,
}

/// The default greeting has the key 6, and its translations 16.
impl Row<Peer> for PublicService {
    const KEYS: Keys =
        Keys::of(&[1, 3, 4, 5, 6, 7, 8, 9, 16, 17, 110, 111, 112, 113, 114, 119, 121, 122, 140, 220]);

    fn write(&self, row: &mut Writer<'_>) {
        row.put(1, &self.name);
        row.put(3, &self.allows_anonymous);
        self.identity_key.iter().for_each(|secret| row.str(4, secret));
        row.put(5, &self.title);
        self.greeting.iter().for_each(|label| row.str(6, label.text([])));
        row.put(7, &self.hours);
        row.put(8, &self.form_fields);
        row.put(9, &self.gms);
        if let Some(label) = self.greeting.as_ref().filter(|label| label.0.keys().any(|key| !key.is_empty()))
        {
            row.put(16, &label.0);
        }
        row.put(17, &self.appearance);
        row.put(110, &self.leave_message);
        row.put(111, &self.reply_by_email);
        row.put(112, &self.trusts_identity_claims);
        row.put(113, &self.ask_rating);
        row.put(114, &self.track_page);
        row.put(119, &self.resume_by_identity);
        row.put(121, &self.typing_preview);
        row.put(122, &self.answer_bot);
        row.put(140, &self.has_inbox);
        row.put(220, &self.reopen_within_ms);
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        let translated = Some(TranslatedText(row.get(16)?)).filter(|label| !label.0.is_empty());
        Ok(Self {
            name: row.get(1)?,
            allows_anonymous: row.get(3)?,
            identity_key: row.get::<Option<String>>(4)?.map(Into::into),
            title: row.get(5)?,
            appearance: row.get(17)?,
            greeting: translated.or(row.get::<Option<String>>(6)?.as_deref().map(TranslatedText::from)),
            hours: row.get(7)?,
            form_fields: row.get(8)?,
            gms: row.get(9)?,
            reopen_within_ms: row.get(220)?,
            leave_message: row.get(110)?,
            has_inbox: row.get(140)?,
            reply_by_email: row.get(111)?,
            trusts_identity_claims: row.get(112)?,
            ask_rating: row.get(113)?,
            track_page: row.get(114)?,
            resume_by_identity: row.get(119)?,
            typing_preview: row.get(121)?,
            answer_bot: row.get(122)?,
        })
    }
}
