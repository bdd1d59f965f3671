//! What the words before a number call it. A label only settles numbers whose digits and grouping are
//! ambiguous.

const LOOKBACK_BYTES: usize = 48;
const LOOKBACK_WORDS: usize = 5;

/// A leading `=` requires the whole word; other entries match inside compounds and scripts without spaces.
const CARD_LABELS: &str = "card =cc =pan =visa =amex maestro diners =jcb unionpay rupay =elo karte carte =carta \
    cartão cartao tarjeta kaart =kart =karta =karty =kartu =kort карт κάρτα بطاق کارت כרטיס कार्ड บัตร =thẻ 卡 カード 카드";
const PHONE_LABELS: &str = "phone =tel telef teléf téléph =call =cell celular mobil móvil =handy whatsapp =sms =fax \
    телефон هاتف 电话 電話 手机 전화";
const REFERENCE_LABELS: &str = "order tracking parcel package shipment invoice receipt ticket booking serial =imei \
    =iccid =isbn =ean =sku =ref reference transaction bestell auftrag sendung paket rechnung commande colis \
    facture factura fattura pedido ordine заказ 订单 注文 주문";
/// Words that may stand between a reference label and its number.
const REFERENCE_FILLERS: &str =
    "=no =nr =n =num =number =nummer =numero =número =numéro =id =code =is =was =ist =de =es =est";
/// More words that may follow a phone label: "call me on".
const PHONE_FILLERS: &str = "=me =us =at =on =back =mich =unter =au =al";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Label {
    Card,
    Phone,
    /// An order, a parcel, an invoice or a device.
    Reference,
    None,
}

impl Label {
    pub(super) fn nearest_at_end(text: &str) -> Self {
        let start =
            (text.len().saturating_sub(LOOKBACK_BYTES)..text.len()).find(|at| text.is_char_boundary(*at));
        let window = text[start.unwrap_or(text.len())..].to_lowercase();
        let words = window.rsplit(|c: char| c.is_ascii() && !c.is_ascii_alphabetic());
        let mut is_adjacent = true;
        let mut is_near = true;
        for word in words.filter(|word| !word.is_empty()).take(LOOKBACK_WORDS) {
            if is_listed(CARD_LABELS, word) {
                return Self::Card;
            }
            if is_near && is_listed(PHONE_LABELS, word) {
                return Self::Phone;
            }
            // "Order no. 123" names the number; "pay the order with 123" does not.
            if is_adjacent && is_listed(REFERENCE_LABELS, word) {
                return Self::Reference;
            }
            is_adjacent &= is_listed(REFERENCE_FILLERS, word);
            is_near &= is_listed(REFERENCE_FILLERS, word) || is_listed(PHONE_FILLERS, word);
        }
        Self::None
    }
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ')
        .any(|entry| entry.strip_prefix('=').map_or_else(|| word.contains(entry), |whole| whole == word))
}
