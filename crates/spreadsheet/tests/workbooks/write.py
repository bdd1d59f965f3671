"""Rewrites the workbooks in this folder with two independent writers. Needs openpyxl and XlsxWriter."""

from datetime import date
from pathlib import Path

import openpyxl
import xlsxwriter

HERE = Path(__file__).parent
# A pair is a value and its number format.
SHEETS = {
    "Empty": [],
    "Hidden": [["Customer number", "Name", "Email", "Mobile", "Phone", "Unit"], [1, "Old"]],
    "Our team": [
        ["Name", "Email", "Role", "Team", "Capacity", "Queue: sales"],
        ["Kim Lee", "kim.lee@example.com", "Team lead", "Support", 3, True],
    ],
    "Customers": [
        ["Customers in May"],
        [],
        [None, "Customer number", "Name", "Email", "Mobile", "Attribute: since"],
        [None, (7, "00000"), 'Zoë "Z" Groß', None, (491713920001, "+0"), (date(2024, 2, 29), "dd.mm.yy")],
        [],
        [None, (20577, "#,##0"), "Ben Roth", "ben@example.com\nroth@example.org", 491713920002, 0.1 + 0.2],
    ],
    "Damaged": [["Customer number", "Phone"], [123456789012345678], [(42, '"K-"000-0')]],
    "Responses": [["Name", "Text"], ["bye", "Thanks,\nand <goodbye>"]],
    "Genesys": [["personId", "name"], [2001, "ann"]],
    "Traffic": [["arrives_s", "handle_s"], [0, 1.234], [1.5, 60]],
}


def cells(rows):
    for row, values in enumerate(rows):
        for column, value in enumerate(values):
            if value is not None:
                yield row, column, *(value if isinstance(value, tuple) else (value, "General"))


def with_openpyxl(file, sheets):
    book = openpyxl.Workbook()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        sheet.sheet_state = "hidden" if name == "Hidden" else "visible"
        for row, column, value, pattern in cells(rows):
            sheet.cell(row + 1, column + 1, value).number_format = pattern
    book.save(HERE / file)


def with_xlsxwriter(file, sheets):
    with xlsxwriter.Workbook(HERE / file, {"date_1904": True}) as book:
        for name, rows in sheets.items():
            sheet = book.add_worksheet(name)
            if name == "Hidden":
                sheet.hide()
            for row, column, value, pattern in cells(rows):
                sheet.write(row, column, value, book.add_format({"num_format": pattern}))


with_openpyxl("openpyxl.xlsx", SHEETS)
with_xlsxwriter("xlsxwriter.xlsx", SHEETS)
with_openpyxl("formula.xlsx", {"Sheet": [["Customer number", "Name"], [1, '=UPPER("a")']]})
