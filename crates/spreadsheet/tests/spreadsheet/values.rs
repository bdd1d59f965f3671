//! Headers and values in the forms that people and spreadsheets write.

use holdfast_spreadsheet::{Cause, Kind};

use super::{causes, describe_rows, sheet};

#[test]
fn headers_are_matched_in_english_and_german() {
    let contacts =
        "Kunden-Nr.;E-Mail-Adresse;Name;Vorname;Handy;Attribut: Ort;Notiz\n7;a@b.de;Li;Bo;+49 171 1;Ulm;x";
    assert_eq!(
        describe_rows(&sheet(Kind::Contacts, contacts)),
        ["attribute.ort=Ulm|customer=7|email=a@b.de|first_name=Bo|last_name=Li|mobile=+49 171 1"]
    );
    let responses = "Titel,KÜRZEL,Text (de),text_EN,text.pt_BR,Text length\nhi,h,Hallo,Hello,Olá,5";
    assert_eq!(
        describe_rows(&sheet(Kind::Responses, responses)),
        ["name=hi|shortcut=h|text.de=Hallo|text.en=Hello|text.pt-br=Olá"]
    );
}

#[test]
fn numbers_booleans_and_lists_are_normalized() {
    let header = "name;Kapazität;Rollen;skills;Queue: Sales;role.admin;skill.french";
    let expected = "capacity=3|name=a|queue.sales=true|role.admin=false|roles=agent, admin|skill.french=2|\
                    skills=german:3, tax:1";
    for row in [
        "a;3;agent,admin;german:3,tax:1;true;false;2",
        "a;3,00;Agent | Administrator | agent;German = 3 tax: 1;WAHR;FALSCH;2.0",
        "a;3,0E+00;agent admin;german:３ tax:1;1;0;２",
        "a;+3;\"agent;admin\";\"german:3\ntax:1\";x;nein;'2",
    ] {
        assert_eq!(describe_rows(&sheet(Kind::Agents, format!("{header}\n{row}"))), [expected], "{row}");
    }
}

#[test]
fn text_markers_are_removed() {
    let file = "customer,phone,name\n\"=\"\"007\"\"\",'+49 30 1234,'t Hart\n=\"008\",,Bo\n'009,,Cy\n";
    assert_eq!(
        describe_rows(&sheet(Kind::Contacts, file)),
        ["customer=007|name='t Hart|phone=+49 30 1234", "customer=008|name=Bo", "customer=009|name=Cy"]
    );
}

#[test]
fn damaged_values_are_row_errors() {
    for (kind, file, cause) in [
        (Kind::Agents, "name;nick\n4,91512E+11;A", Cause::ScientificNotation),
        (Kind::Agents, "name,nick\n1E+15,A", Cause::ScientificNotation),
        (Kind::Agents, "name,nick\n4711.0,A", Cause::DecimalNumber),
        (Kind::Contacts, "customer,name\n1,#NV", Cause::FormulaError),
        (Kind::Contacts, "phone,name\n#NAME?,A", Cause::FormulaError),
        (Kind::Contacts, "customer,name\n1,?ukasz", Cause::LostCharacters),
        (Kind::Contacts, "customer,name\n1,JÃ¼rgen", Cause::WrongEncoding),
        (Kind::Contacts, "customer,name\n\"1\n2\",A", Cause::LineBreak),
        (Kind::Contacts, "customer,name\n,A", Cause::Required),
        (Kind::Agents, "name;capacity\na;1.000", Cause::NotANumber),
        (Kind::Agents, "name;capacity\na;2,5", Cause::NotANumber),
        (Kind::Agents, "name;queue.sales\na;maybe", Cause::NotABoolean),
        (Kind::Agents, "name;skills\na;german", Cause::NotASkill),
    ] {
        assert_eq!(causes(kind, file), [cause], "{file}");
    }
    assert_eq!(causes(Kind::Agents, "name,nick\n4E5,SÃO JOÃO\n12E+3,Château"), []);
}

#[test]
fn a_problem_names_its_column_and_value() {
    let mut sheet = sheet(Kind::Contacts, "name;;phone\nAnn;;#REF!");
    let problem = &mut sheet.rows[0].problems[0];
    problem.set_column(&sheet.columns);
    assert_eq!((problem.column.as_deref(), problem.field.as_deref()), (Some("C"), Some("phone")));
    assert!(problem.message.starts_with("`#REF!` is a spreadsheet error"), "{}", problem.message);
}
