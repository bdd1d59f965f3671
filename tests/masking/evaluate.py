#!/usr/bin/env python3
"""Measures masking on numbers that other projects generate. See docs/performance.md.

Requires: pip install faker schwifty phonenumbers
"""

import argparse
import random
import subprocess
import tempfile
from pathlib import Path

import phonenumbers
import pycountry
from faker import Faker
from faker.config import AVAILABLE_LOCALES
from schwifty import IBAN
from schwifty.exceptions import SchwiftyException

CENTER = """
[unit.u]
title = "U"
[queue.q]
unit = "u"
[service.stored]
unit = "u"
queue = "q"
[service.bots]
unit = "u"
queue = "q"
masks = ["phone"]
"""
# No sentence says what the number is, so labels cannot help.
SENTENCES = ["{}", "it is {}, thanks", "here you go: {}", "{} please"]
CURRENT_CARDS = ["visa16", "visa19", "mastercard", "amex", "discover", "diners", "jcb16"]
RETIRED_CARDS = ["visa13", "jcb15", "maestro"]


def grouped(number):
    separator = random.choice(["", " ", "-"])
    return separator.join(number[at : at + 4] for at in range(0, len(number), 4))


def luhn(number):
    doubled = [int(digit) * (1 + at % 2) for at, digit in enumerate(reversed(number))]
    return sum(value // 10 + value % 10 for value in doubled) % 10 == 0


def ibans():
    for country in pycountry.countries:
        try:
            yield from [
                str(IBAN.random(country.alpha_2, random=random.Random(random.random()))) for _ in range(10)
            ]
        except SchwiftyException, KeyError:
            continue  # The country has no IBAN.


def secrets():
    """Numbers that must be masked, by source."""
    plain = Faker()
    local = [Faker(locale) for locale in ("fa_IR", "pt_PT", "ru_RU", "uk_UA", "zh_CN")]
    regional = [fake.credit_card_number() for fake in local for _ in range(300)]
    return {
        "Faker cards, current formats": [
            plain.credit_card_number(k) for k in CURRENT_CARDS for _ in range(300)
        ],
        "Faker cards, five countries": [number for number in regional if luhn(number)],
        "Faker cards, 12 to 15 digits, retired": [
            plain.credit_card_number(k) for k in RETIRED_CARDS for _ in range(300)
        ],
        "schwifty IBANs": list(ibans()),
    }


def phones(style):
    kinds = (phonenumbers.PhoneNumberType.MOBILE, phonenumbers.PhoneNumberType.FIXED_LINE)
    regions = sorted(phonenumbers.SUPPORTED_REGIONS)
    examples = (phonenumbers.example_number_for_type(region, kind) for region in regions for kind in kinds)
    return [phonenumbers.format_number(number, style) for number in examples if number]


def price(fake):
    try:
        return fake.pricetag()
    except KeyError:  # Some locales have no currency symbol.
        return fake.pydecimal(right_digits=2)


def others():
    """Phone numbers and other numbers that are not cards, by source."""
    locales = [Faker(locale) for locale in sorted(AVAILABLE_LOCALES) if locale != "fr_QC"]
    fakes = [fake for fake in locales if hasattr(fake, "phone_number")]

    def each(make):
        return [str(make(fake)) for fake in fakes for _ in range(20)]

    def day(fake):
        return fake.date_time_between_dates(1_500_000_000, 1_900_000_000)

    dates = ["%d.%m.%Y", "%d/%m/%Y", "%m/%d/%y", "%Y-%m-%d", "%d.%m.%Y %H:%M", "%Y-%m-%dT%H:%M:%S"]
    phone_numbers = {
        "libphonenumber, international": phones(phonenumbers.PhoneNumberFormat.INTERNATIONAL),
        "libphonenumber, national": phones(phonenumbers.PhoneNumberFormat.NATIONAL),
        "Faker phone numbers": each(lambda f: f.phone_number()),
        "Faker phone numbers, two in a row": each(lambda f: f"{f.phone_number()} / {f.phone_number()}"),
    }
    rest = {
        "Faker date ranges": each(lambda f: "{0:{2}} - {1:{2}}".format(day(f), day(f), random.choice(dates))),
        "Faker prices and decimals": each(lambda f: f"{price(f)} or {f.pyfloat()}"),
        "Faker coordinates": each(lambda f: f"{f.latitude()} {f.longitude()}"),
        "Faker EANs, ISBNs, UUIDs, hashes": each(
            lambda f: random.choice([f.ean13, f.isbn13, f.uuid4, f.sha1])()
        ),
        "Faker addresses": each(lambda f: f.address().replace("\n", ", ")),
    }
    return phone_numbers, rest


def mask(binary, service, lines):
    with tempfile.TemporaryDirectory() as folder:
        center = Path(folder, "center.toml")
        center.write_text(CENTER)
        command = [binary, "mask", "test", "--center", center, "--service", service, "-"]
        text = "".join(line + "\n" for line in lines)
        output = subprocess.run(
            command, input=text.encode(), stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, check=True
        )
    return list(zip(lines, output.stdout.decode().split("\n")[:-1], strict=True))


def in_sentences(numbers):
    return [random.choice(SENTENCES).format(number) for number in numbers]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", help="the holdfast program")
    parser.add_argument("text", nargs="*", type=Path, help="files of text without card numbers")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--verbose", action="store_true", help="print examples of errors")
    options = parser.parse_args()
    random.seed(options.seed)
    Faker.seed(options.seed)

    def report(name, pairs, is_masked, expected):
        wrong = [pair for pair in pairs if is_masked(*pair) != expected]
        masked = len(pairs) - len(wrong) if expected else len(wrong)
        print(f"  {name}: {masked} of {len(pairs)} masked")
        for typed, shown in wrong[:6] if options.verbose else []:
            print(f"      {typed[:100]!r} -> {shown[:100]!r}")
        return masked, len(pairs)

    def at_most_four_digits(_, shown):
        return sum(c.isdigit() for c in shown) <= 4

    def changed(typed, shown):
        return typed != shown

    print("Cards and IBANs (masked means that at most four digits remain)")
    found = [
        report(
            name,
            mask(options.binary, "stored", in_sentences(map(grouped, numbers))),
            at_most_four_digits,
            True,
        )
        for name, numbers in secrets().items()
    ]
    phone_numbers, rest = others()
    for path in options.text:
        lines = path.read_text().replace('", "', "\n").splitlines()
        rest[path.name] = [line for line in lines if any(c.isdigit() for c in line)]
    print("Other numbers (masked means changed)")
    wrong = [
        report(name, mask(options.binary, "stored", in_sentences(lines)), changed, False)
        for name, lines in (phone_numbers | rest).items()
    ]
    hits, positives = map(sum, zip(*found, strict=True))
    false, negatives = map(sum, zip(*wrong, strict=True))
    print(f"Recall {hits}/{positives} = {hits / positives:.4f}; precision {hits / (hits + false):.4f}")
    print(f"False positives {false}/{negatives}\nThe phone rule (masked means changed)")
    for name, lines in (phone_numbers | rest).items():
        report(name, mask(options.binary, "bots", in_sentences(lines)), changed, name in phone_numbers)


if __name__ == "__main__":
    main()
