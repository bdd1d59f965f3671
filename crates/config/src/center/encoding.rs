//! The peer encodings of configuration types. They are written by hand, so that the sections carry no field
//! numbers. An unknown role is an error: a default could grant more rights than the sender had.

use holdfast_base::codec::{DecodeError, Decoded, Keys, Peer, Row, nested};

use super::messaging::PublicPush;
use super::{
    Appearance, DuplicatePolicy, FIELD_KINDS, FieldKind, FileRejection, FormField, Gms, Hours, Side,
    StaffRole, TranslatedText, Upstream,
};

type Fields<'b> = holdfast_base::codec::Fields<'b, Peer>;
type Writer<'a> = holdfast_base::codec::Writer<'a, Peer>;

nested!(Peer: Appearance, Gms, Hours, PublicPush, Upstream);

impl Row<Peer> for Appearance {
    const KEYS: Keys = Keys::range(1, 4);

    fn write(&self, row: &mut Writer<'_>) {
        row.put(1, &self.logo);
        row.put(2, &self.accent);
        if let Some(headline) = &self.headline {
            row.put(3, &headline.0);
        }
        row.put(4, &(self.side == Side::Start));
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        let headline = Some(TranslatedText(row.get(3)?)).filter(|label| !label.0.is_empty());
        let side = if row.get(4)? { Side::Start } else { Side::End };
        Ok(Self { logo: row.get(1)?, accent: row.get(2)?, headline, side })
    }
}

impl Row<Peer> for PublicPush {
    const KEYS: Keys = Keys::range(1, 3);

    fn write(&self, row: &mut Writer<'_>) {
        row.put(1, &self.services);
        row.put(2, &self.web_push_hosts);
        row.put(3, &self.vapid_key);
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        Ok(Self { services: row.get(1)?, web_push_hosts: row.get(2)?, vapid_key: row.get(3)? })
    }
}

impl Row<Peer> for Upstream {
    const KEYS: Keys = Keys::range(1, 2);

    fn write(&self, row: &mut Writer<'_>) {
        row.put(1, &self.url);
        row.put(2, &self.share);
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        Ok(Self { url: row.get(1)?, share: row.get(2)? })
    }
}

impl Row<Peer> for Gms {
    const KEYS: Keys = Keys::range(1, 4);

    fn write(&self, row: &mut Writer<'_>) {
        row.put(1, &self.prefix);
        row.put(2, &self.services);
        row.put(3, &self.later);
        row.put(4, &(self.repeats == DuplicatePolicy::KeepAsNew));
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        let repeats = if row.get(4)? { DuplicatePolicy::KeepAsNew } else { DuplicatePolicy::TreatAsRetry };
        Ok(Self { prefix: row.get(1)?, services: row.get(2)?, later: row.get(3)?, repeats })
    }
}

impl Row<Peer> for Hours {
    const KEYS: Keys = Keys::range(1, 3);

    fn write(&self, row: &mut Writer<'_>) {
        row.put(1, &self.zone);
        row.rows(2, self.open.iter(), |row, (day, from, to)| {
            row.put(1, day);
            row.put(2, from);
            row.put(3, to);
        });
        row.put(3, &self.closed);
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        let open = row.rows(2, |row| Ok((row.get(1)?, row.get(2)?, row.get(3)?)))?;
        Ok(Self { zone: row.get(1)?, open, closed: row.get(3)? })
    }
}

/// The kind is sent by name, and an unknown one is read as text.
impl Row<Peer> for FormField {
    const KEYS: Keys = Keys::range(1, 5);

    fn write(&self, row: &mut Writer<'_>) {
        row.put(1, &self.name);
        row.put(2, &self.label.0);
        row.put(3, &FIELD_KINDS.iter().find(|(_, kind)| *kind == self.kind).map(|(name, _)| *name));
        row.put(4, &self.required);
        row.put(5, &self.choices);
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        let name: String = row.get_or_default(3)?;
        let kind =
            FIELD_KINDS.iter().find(|(known, _)| *known == name).map_or(FieldKind::Text, |(_, kind)| *kind);
        let label = TranslatedText(row.get(2)?);
        let required = row.get(4)?;
        let choices = row.get(5)?;
        Ok(Self { name: row.get(1)?, label, kind, required, choices })
    }
}

/// An element of a list of roles.
impl Row<Peer> for StaffRole {
    const KEYS: Keys = Keys::of(&[1]);

    fn write(&self, row: &mut Writer<'_>) {
        let code = match self {
            Self::Agent => 0,
            Self::Supervisor => 1,
            Self::Admin => 2,
        };
        row.u64(1, code);
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        match row.get(1)? {
            0 => Ok(Self::Agent),
            1 => Ok(Self::Supervisor),
            2 => Ok(Self::Admin),
            value => Err(DecodeError::Unknown { field: 1, value }),
        }
    }
}

/// Flattened into a `Rejection`: the reason as field 7, and the limit as field 3.
impl Row<Peer> for FileRejection {
    const KEYS: Keys = Keys::of(&[3, 7]);

    fn write(&self, row: &mut Writer<'_>) {
        let (reason, limit) = match *self {
            Self::Disabled => (1, None),
            Self::TooMany { limit } => (2, Some(limit)),
            Self::TooLarge { limit } => (3, Some(limit)),
            Self::TotalTooLarge { limit } => (4, Some(limit)),
            Self::TypeNotAllowed => (5, None),
            Self::NoAgent => (6, None),
        };
        row.u64(7, reason);
        row.put(3, &limit);
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        Ok(match row.get(7)? {
            1 => Self::Disabled,
            2 => Self::TooMany { limit: row.get(3)? },
            3 => Self::TooLarge { limit: row.get(3)? },
            4 => Self::TotalTooLarge { limit: row.get(3)? },
            5 => Self::TypeNotAllowed,
            6 => Self::NoAgent,
            value => return Err(DecodeError::Unknown { field: 7, value }),
        })
    }
}
