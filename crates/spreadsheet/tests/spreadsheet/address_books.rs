//! The columns and cells that address books and other help desks export.

use holdfast_spreadsheet::{Kind, split_addresses};

use super::{describe_rows, sheet};

fn fields(kind: Kind, header: &str) -> String {
    let columns = sheet(kind, header).columns;
    columns.iter().map(|column| column.field.as_deref().unwrap_or("-")).collect::<Vec<_>>().join(" ")
}

#[test]
fn only_a_contacts_own_addresses_are_mapped() {
    for (header, expected) in [
        (
            "Name,Given Name,Family Name,E-mail 1 - Type,E-mail 1 - Value,Phone 1 - Label,Phone 1 - Value",
            "name first_name last_name - email.1 - phone.1",
        ),
        (
            "Assistant's Phone,Business Fax,Business Phone 2,Company Main Phone,Mobile Phone,E-mail Address,\
             E-mail Display Name,E-mail 2 Address,Home Address",
            "- - phone.1 - mobile email - email.2 -",
        ),
        (
            "Telefon geschäftlich;Telefon (privat);Telefon Firma;Haupttelefon;E-Mail 2: Adresse;E-Mail-Typ",
            "phone.1 phone.2 - phone.3 email.1 -",
        ),
        (
            "Display Name,Primary Email,Secondary Email,Work Phone,Pager Number,Mobile Number",
            "display_name email.1 email.2 phone.1 - mobile",
        ),
        ("id,email,Email,Email verified,Mailing address,Owner email,Cell", "- email email.2 - - - phone.1"),
    ] {
        assert_eq!(fields(Kind::Contacts, header), expected, "{header}");
    }
}

#[test]
fn a_row_with_labels_is_not_the_header() {
    assert_eq!(sheet(Kind::Contacts, "Wer,Art,Wert\nAda,Mobile,+49 171 3920001").header_row, 1);
}

#[test]
fn a_cell_is_split_only_between_complete_addresses() {
    for (cell, count) in [
        ("a@example.com ::: b@example.com", 2),
        ("a@example.com; b@example.com;", 2),
        ("030 23125001 / 0171 3920001, 0171 3920002", 3),
        ("0049 6221 / 2312500", 1),
        ("+49 30 23125001;ext=12", 1),
        ("Lind, Ada <a@example.com>", 1),
        ("4,91512E+11", 1),
    ] {
        assert_eq!(split_addresses(cell).count(), count, "{cell}");
    }
}

#[test]
fn staff_lists_are_recognized() {
    let header = "First Name [Required],Last Name [Required],Email Address [Required],Password,Groups";
    assert_eq!(fields(Kind::Agents, header), "first_name last_name name - teams");
    let roles = sheet(Kind::Agents, "name;role\na;Account Administrator, Team Lead | Agent");
    assert_eq!(describe_rows(&roles), ["name=a|roles=admin, supervisor, agent"]);
}
