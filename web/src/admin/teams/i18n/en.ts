export default {
  "languages.about":
    "Customers who write in one of these go to this team, in every service. If a text is too short, the browser's counts.",
  "languages.rule": "Route to {team} by language",
  "languages.open": "Open the rule",
  table: "Teams and reply times",
  inherited: "As the service",
  always: "Always open",
  default: "8 hours; messengers 1 hour",
  none: "None",
  manual: "Off",
  cell: "{label} of {name}: {value}",
  precedence:
    "In the inbox, a channel’s reply target comes first, then the team’s, then the service’s. A tag can only shorten it. The times for first and later replies apply to live chats.",
} as const;
