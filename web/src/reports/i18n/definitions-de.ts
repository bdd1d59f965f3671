/** German versions of the definitions in `GET /v1/statistics/metrics`. */

import type { Metric } from "../i18n.ts";

const de: Record<Exclude<Metric, "backlog" | "oldest_wait">, string> = {
  started: "Gespräche, die im Zeitraum begonnen haben.",
  closed: "Gespräche, die im Zeitraum beendet wurden.",
  received: "Gespräche, in denen ein Kunde etwas angefragt hat, ohne Spam. Eine wieder geöffnete Anfrage zählt einmal.",
  resolved:
    "Beendete Gespräche, in denen jede Anfrage beantwortet wurde. Sie zählen für den Agenten, der zuletzt geantwortet hat, zusammengeführte nur einmal.",
  first_reply_time:
    "Durchschnittliche Zeit von der ersten Anfrage bis zur ersten Antwort eines Menschen, die weder abgebrochen wurde noch verloren ging.",
  inbox_replies: "Antworten an Kunden, die im Posteingang gewartet haben.",
  replies_in_time: "Anteil der rechtzeitigen Antworten an diesen und den verfehlten Antwortzielen. Spam zählt nicht.",
  inbox_late: "Wartezeiten im Posteingang, die das Antwortziel überschritten haben, auch ohne spätere Antwort.",
  inbox_reply_time: "Durchschnittliche Zeit, die Kunden im Posteingang auf eine Antwort gewartet haben.",
  follow_ups: "Gespräche, die mit einer unbeantworteten Frage oder einer nicht zugestellten Antwort endeten.",
  turned_away:
    "Gespräche, die der Ablauf vor jeder Warteschlange, jedem Agenten, jedem Bot und jeder Frage beendet hat, etwa außerhalb der Öffnungszeiten.",
  offered:
    "Begonnene Wartevorgänge. Ein Gespräch zählt erneut, wenn es nach einer Weiterleitung oder nach dem Zurückstellen wieder wartet.",
  answered: "Wartevorgänge, die mit der Zuweisung an einen Agenten endeten.",
  abandoned: "Wartevorgänge, bei denen der Kunde gegangen ist oder den Chat beendet hat, einschließlich kurzer Abbrüche.",
  timed_out: "Wartevorgänge, die wegen der maximalen Wartezeit oder am Ende der Öffnungszeit endeten.",
  flow_out: "Wartevorgänge, die anders endeten, etwa durch den Wechsel in ein anderes Team oder durch Zurückstellen.",
  service_level: "Innerhalb der Zielzeit angenommen ÷ (angenommen + abgebrochen − kurze Abbrüche + abgelaufen).",
  abandon_rate: "(Abgebrochen − kurze Abbrüche) ÷ (angenommen + abgebrochen − kurze Abbrüche + abgelaufen).",
  asa: "Durchschnittliche Wartezeit der angenommenen Wartevorgänge (ASA).",
  average_wait: "Durchschnittliche Dauer aller beendeten Wartevorgänge.",
  longest_wait: "Die Dauer des längsten beendeten Wartevorgangs.",
  time_to_abandon: "Durchschnittliche Wartezeit der abgebrochenen Wartevorgänge.",
  first_response_time:
    "Durchschnittliche Zeit vom ersten Einreihen bis zur ersten Nachricht eines Agenten an den Kunden. Gespräche ohne Antwort zählen nicht.",
  agent_first_response_time: "Durchschnittliche Zeit von der Annahme bis zur ersten Nachricht des Agenten an den Kunden.",
  response_time:
    "Durchschnittliche Zeit von der ältesten unbeantworteten Kundennachricht, frühestens ab der Annahme, bis zur nächsten Nachricht des Agenten.",
  resolution_time: "Durchschnittliche Zeit vom Beginn bis zum Ende eines Gesprächs, einschließlich Bot-, Warte- und Parkzeit.",
  missed_deadlines: "Verpasste Fristen für die erste Antwort, für weitere Antworten und bei Inaktivität.",
  handled: "Abgeschlossene Bearbeitungen durch Agenten, ohne Rückfragen und Konferenzen.",
  aht: "Durchschnittliche Zeit von der Zuweisung bis zum Abschluss, mit Nachbearbeitung und ohne Parkzeit (AHT).",
  wrap_up_time:
    "Durchschnittliche Zeit vom Ende des Gesprächs, oder vom früheren Verlassen durch den Agenten, bis zum Abschluss (ACW).",
  offers_missed: "Angebote, die ohne Reaktion abgelaufen sind.",
  acceptance_rate: "Angenommene ÷ (angenommene + abgelehnte + verpasste) Angebote. Zurückgezogene Angebote zählen nicht.",
  transfer_rate: "Bearbeitungen, die mit einer Weiterleitung endeten ÷ bearbeitet.",
  signed_in_time: "Die gesamte angemeldete Zeit: beschäftigt, bereit und nicht bereit.",
  busy_time: "Zeit mit mindestens einem Gespräch, einschließlich Nachbearbeitung.",
  available_time: "Zeit, in der ein Agent bereit war und kein Gespräch hatte.",
  not_ready_time: "Zeit, in der ein Agent angemeldet, aber nicht bereit war und kein Gespräch hatte.",
  occupancy: "Beschäftigt ÷ (beschäftigt + bereit). Gleichzeitige Gespräche zählen einmal.",
  concurrency: "Durchschnittliche Zahl gleichzeitiger Gespräche während der beschäftigten Zeit.",
  capacity_utilization: "Belegte Kapazität ÷ Kapazität, über die Zeiten „Beschäftigt“ und „Bereit“.",
  bot_conversations: "Beendete Gespräche, in denen der Kunde einem Bot geschrieben hat.",
  bot_contained: "Bot-Gespräche mit bestätigter Antwort, die keinen Agenten brauchten.",
  bot_handovers: "Bot-Gespräche, die an einen Agenten oder in eine Warteschlange gingen oder die der Bot aufgab.",
  bot_containment: "Vom Bot erledigte Gespräche ÷ Bot-Gespräche.",
  bot_messages: "Nachrichten, die Bots gesendet haben.",
  customer_messages: "Nachrichten, die Kunden gesendet haben.",
  agent_messages: "Nachrichten, die Agenten gesendet haben.",
  csat: "Zufriedene ÷ gültige Bewertungen (CSAT). Eine Bewertung zählt beim Ende des Gesprächs, für den letzten Agenten und das letzte Team.",
  mean_score: "Der Mittelwert aller gültigen Bewertungen.",
  survey_answers: "Gültige Antworten von Kunden auf die Zufriedenheitsumfrage.",
  survey_satisfied: "Bewertungen, die die konfigurierte Schwelle für Zufriedenheit erreichen.",
  survey_response_rate: "Gültige Bewertungen ÷ beendete Gespräche, in denen eine Umfrage angeboten wurde.",
  wait_histogram: "Angenommene Wartevorgänge nach ihrer Dauer. Jeder zählt in der ersten Klasse, in die er passt.",
  dispositions: "Beendete Gespräche nach ihrem letzten Ergebnis. Nicht konfigurierte Ergebnisse zählen als „Sonstige“.",
  survey_scores: "Gültige Bewertungen nach ihrem Wert.",
  action_outcomes: "Beendete Aktionen nach ihrem Ausgang. Ein unklarer Ausgang zählt auch nach seiner Klärung als unklar.",
  bot_lookups: "Die Fragen, zu denen Antwort-Bots Artikel gesucht haben, nach ihrem Ausgang.",
  bot_results: "Beendete Einsätze von Bots nach ihrem Ergebnis.",
  not_ready_reasons: "Die Zeit „Nicht bereit“ nach ihrem Grund. Nicht konfigurierte Gründe zählen als „Sonstige“.",
};

export default de;
