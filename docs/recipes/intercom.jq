# Turns closed Intercom conversations into Holdfast's chat history format.
def sender:
  {user: "customer", lead: "customer", contact: "customer", admin: "agent", team: "agent", bot: "bot"}
  [.author.type // ""];

def message: {
  at: .created_at,
  from: (sender // "system"),
  author: {id: .author.id, name: .author.name},
  # Only staff see notes, and what an unknown kind of author wrote.
  internal: ((.part_type // "" | contains("note")) or sender == null),
  html: .body,
  files: [.attachments[]? | {name: (.name // "attachment"), mime: .content_type, bytes: .filesize}]
};

(.conversations // [.])[]
| if .state == null then error("expected conversations of the Intercom API") else . end
| select(.state == "closed")
| .conversation_parts.conversation_parts as $parts
| if $parts == null then
    {id, error: "it has no parts; retrieve each conversation by its id"}
  elif ($parts | length) >= 500 or (.conversation_parts.total_count // 0) > ($parts | length) then
    {id, error: "the API returns only the last 500 parts"}
  else
    [(.source // {}) + {created_at}, $parts[]] as $all
    | ([$all[] | select(sender == "customer") | .author][0]) as $person
    | ([.contacts.contacts[]? | select($person == null or .id == $person.id)][0]) as $contact
    | {
        id,
        customer: {name: $person.name, email: $person.email, customer: $contact.external_id},
        subject: ([.source.subject, .title | strings | gsub("</?p>"; "") | select(. != "")][0]),
        tags: [.tags.tags[]?.name],
        data: .custom_attributes,
        rating: .conversation_rating.rating,
        messages: [$all[] | message | select((.html // "") != "" or .files != [])]
      }
  end
