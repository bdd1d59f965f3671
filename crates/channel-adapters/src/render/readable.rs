//! Locations, contact cards and orders as text that agents, bots and transcripts can read.

/// Joins the lines that are not blank.
pub fn join_lines<T: AsRef<str>>(lines: impl IntoIterator<Item = T>) -> String {
    let lines: Vec<T> = lines.into_iter().collect();
    let kept: Vec<&str> = lines.iter().map(|line| line.as_ref().trim()).filter(|it| !it.is_empty()).collect();
    kept.join("\n")
}

/// A location with a map link. `details` are its name, address and so on, and may be blank.
#[must_use]
pub fn location(latitude: f64, longitude: f64, details: &[&str]) -> String {
    // Five decimals are about a meter. Longer runs of digits could be masked as card or phone numbers.
    let round = |degrees: f64| (degrees * 1e5).round() / 1e5;
    let latitude = round(latitude);
    let longitude = round(longitude);
    let link = format!("https://www.openstreetmap.org/?mlat={latitude}&mlon={longitude}");
    match join_lines(details) {
        details if details.is_empty() => format!("Location: {link}"),
        details => format!("Location: {details}\n{link}"),
    }
}

/// A contact card. `details` are its company, phone numbers, email addresses and so on.
#[must_use]
pub fn contact(name: &str, details: &[String]) -> String {
    join_lines([format!("Contact: {name}"), join_lines(details)])
}

/// One product of an order.
pub struct OrderLine {
    pub product: String,
    pub quantity: String,
    /// The price of one unit with its currency; may be empty.
    pub unit_price: String,
}

/// An order from a catalog, with the customer's note.
#[must_use]
pub fn order(products: &[OrderLine], note: &str) -> String {
    let products =
        products.iter().map(|OrderLine { product, quantity, unit_price: price }| match price.trim() {
            "" => format!("{quantity} x {product}"),
            price => format!("{quantity} x {product} at {price}"),
        });
    join_lines(["Order:", &join_lines(products), note])
}

/// The placeholder for content that has no text form.
#[must_use]
pub fn unsupported(kind: &str) -> String {
    format!("Unsupported message ({kind})")
}
