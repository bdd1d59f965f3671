//! Identifies a conversation again when its contact is erased and the conversation is not, so that its customer's
//! later exports and erasures still cover it.

use holdfast_base::types::SessionId;
use holdfast_domain::contact::provenance::SuppliedValues;
use holdfast_domain::contact::scope::LookupScope;
use holdfast_domain::contact::withdrawal::DepartingSession;
use holdfast_domain::contact::{Contact, ContactErasure, Identifier, Link, Profile, SessionFacts};
use holdfast_store::contacts::HistoryRow;

use super::selection::SelectedContact;
use super::{Directory, DirectoryResult};

impl Directory {
    /// The caller holds no lock. The contact is not changed, so a retry decides the same.
    pub(super) async fn relink_kept_sessions(
        &self,
        request: &ContactErasure,
        rows: &[HistoryRow],
    ) -> DirectoryResult<()> {
        let Some(excluded_before) = request.excluded_before else { return Ok(()) };
        let reader = self.services.contact_reader();
        let sessions = rows.iter().filter_map(HistoryRow::session);
        let sessions: Vec<SessionId> = sessions.collect();
        if sessions.is_empty() {
            return Ok(());
        }
        let Some(contact) = reader.stored_contact(request.contact).await? else { return Ok(()) };
        let mut held = Vec::new();
        for session in &request.held_sessions {
            let visit = reader.linked_session(&contact, *session).await?;
            held.extend(visit.map(|(_, visit)| visit.supplied.identifiers).unwrap_or_default());
        }
        for session in sessions {
            let (Some(head), Some(link)) = reader.head_and_link(session).await? else { continue };
            let Some((_, visit)) = reader.linked_session(&contact, session).await? else { continue };
            let added = contact.identifiers_added_through(session, &visit.supplied);
            let SuppliedValues { mut identifiers, name } = visit.supplied;
            identifiers.extend(added);
            let mut conversation = SessionFacts { identifiers, name, ..reader.session_facts(&head) };
            if head.started_at < excluded_before {
                let departure = reader.departure(&conversation, &link);
                conversation.identifiers =
                    self.own_identifiers(&contact, conversation.identifiers, (&departure, &held)).await?;
            }
            self.identify_again(&contact, &conversation, link).await?;
        }
        Ok(())
    }

    /// The identifiers that an excluded conversation proved, or that only conversations which stay supplied.
    async fn own_identifiers(
        &self,
        contact: &Contact,
        supplied: Vec<Identifier>,
        others: (&DepartingSession, &[Identifier]),
    ) -> DirectoryResult<Vec<Identifier>> {
        let mut own = Vec::new();
        for identifier in supplied {
            if identifier.verified || self.is_only_from_kept(contact, &identifier, others).await? {
                own.push(identifier);
            }
        }
        Ok(own)
    }

    /// Whether only conversations that stay have supplied an identifier. `held` has those of the conversations
    /// that are erased when their hold ends.
    async fn is_only_from_kept(
        &self,
        contact: &Contact,
        identifier: &Identifier,
        (departure, held): (&DepartingSession, &[Identifier]),
    ) -> DirectoryResult<bool> {
        let Some(suppliers) = contact.sole_source_sessions(identifier, departure) else { return Ok(false) };
        for supplier in suppliers {
            // Retention erases a conversation without withdrawing its values.
            if self.services.contact_reader().head(supplier).await?.is_none() {
                return Ok(false);
            }
        }
        Ok(!held.iter().any(|other| identifier.matches_stored(other)))
    }

    /// Does nothing if the link has changed since it was read. The erasure then deletes the old history row.
    async fn identify_again(
        &self,
        erased: &Contact,
        conversation: &SessionFacts,
        old: Link,
    ) -> DirectoryResult<()> {
        let session = conversation.session;
        let _subjects = self.lock_subjects(&[session.0], &conversation.identifiers).await;
        if self.services.contact_reader().link(session).await?.as_ref() != Some(&old) {
            return Ok(());
        }
        let scope = LookupScope::for_customer(&self.services.centers.current(), &conversation.unit)
            .excluding(erased.id());
        let request = self.derived_request("survive", session, xxhash_rust::xxh3::xxh3_64(&old.contact.0));
        let replaced = erased
            .replaced_identifiers()
            .filter(|it| it.conversation == session && !erased.has_identifier(&it.identifier));
        let replaced: Vec<Identifier> = replaced.map(|it| it.identifier.clone()).collect();
        let fill = |profile: &mut Profile, _: bool| {
            profile.add_history(&conversation.unit, conversation.started_at);
            profile.add_replaced(session, &replaced);
        };
        let SelectedContact { profile, decision, .. } = self
            .select_contact_for(&scope, Some(conversation), &conversation.identifiers, request, fill)
            .await?;
        let verified = decision.verified;
        let decision_position = decision.position;
        let supplied = Some(SuppliedValues::from_session(conversation));
        self.store_link(
            conversation,
            Link {
                contact: profile,
                verified,
                decision_position,
                supplied_values: supplied,
                is_manually_chosen: false,
                ..old
            },
        )
        .await
        .map(drop)
    }
}
