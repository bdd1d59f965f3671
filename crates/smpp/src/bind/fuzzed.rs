//! The entry point of the fuzz target.

use rusmpp::CommandId;

use super::frames::Frame;
use crate::{Account, Alphabet, Content, ReceiptIdFormat, text};

/// Reads any bytes as the body of each PDU that an SMS center sends, down to its text or receipt.
pub fn pdu(body: &[u8]) {
    for (alphabet, receipt_ids) in
        [(Alphabet::Gsm, ReceiptIdFormat::Same), (Alphabet::Latin1, ReceiptIdFormat::Decimal)]
    {
        let account = Account { sender_address: "100".to_owned(), alphabet, receipt_ids };
        for id in [CommandId::DeliverSm, CommandId::DataSm] {
            let frame = Frame { id: id.into(), status: 0, sequence: 1, body: body.to_vec().into() };
            drop(account.message_id(&frame.message_id()));
            let Some(incoming) = frame.incoming() else { continue };
            match incoming.content {
                Content::Message(piece) => {
                    assert!(
                        piece.concatenation.is_none_or(|place| (1..=place.total).contains(&place.number))
                    );
                    drop(text::decode(&piece.bytes, piece.data_coding, alphabet));
                }
                Content::Receipt(receipt) => drop(account.receipt(&incoming.source, &receipt)),
                Content::Notice => {}
            }
        }
    }
}
